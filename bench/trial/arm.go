package trial

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/campaign/build"
	ijon "github.com/ijongo/ijongo/runtime"
)

// An Arm is a way of searching.
type Arm struct {
	Name string
	Is   string // in a few words

	feedback    []string
	goal        string
	length      int // of random inputs; 0 lets the search tune it
	build       variant
	atOnce      bool
	unmuted     bool
	noSnapshots bool

	engine  string // empty for our own
	mutator Use    // whether AFL++ uses our mutator
}

// A Use says how AFL++ uses our mutator.
type Use int

const (
	Unused Use = iota
	Beside     // its own mutators
	Only
)

// A variant is how a subject is built.
type variant int

const (
	whole      variant = iota // with everything that the example declares
	fineTuples                // and with tuples as in the IJON paper
	blind                     // with nothing but the seeded timeout
	changed                   // with what distinguishes the cases where the source differs from the unmodified module
)

//go:embed fine.ijon
var fine []byte

//go:embed blind.ijon
var seeded []byte

// fineGoal is the goal of the annotations in fine.ijon, and of no others.
const fineGoal = "fine"

var all = []string{"edges", "set", "max", "bins", "archive"}

// The engines that are not ours.
const (
	goFuzz  = "go test -fuzz"
	aflFuzz = "AFL++"
)

// slots is the channel that needs IJON. The channels in levels do not.
const slots = "slots"

var levels = []string{"edges", "set", "bins", "levels"}

// Arms are all ways of searching.
var Arms = []Arm{
	{Name: "swarm", Is: "random search with swarm weights, which tunes the length of its runs"},
	{Name: "swarm-1600", Is: "the same, 1600 events a run", length: 1600},
	{Name: "swarm-200", Is: "the same, 200 events a run", length: 200},
	{Name: "blind-1600", Is: "swarm-1600 on a target that reports nothing, because random search needs no feedback", length: 1600, build: blind},
	{Name: "edges", Is: "guided by code edges alone (-x feedback=edges)", feedback: []string{"edges"}, atOnce: true},
	{Name: "set", Is: "guided by exact tuples of each node's state alone, as in the IJON paper; nothing is muted", feedback: []string{"set"},
		goal: fineGoal, build: fineTuples, unmuted: true},
	{Name: "ours", Is: "ijongo fuzz with its defaults", feedback: all},
	{Name: "ours-guided", Is: "the same with -guided: no random runs first", feedback: all, atOnce: true},
	{Name: "ours-nosnap", Is: "ours with -x snapshots=false", feedback: all, noSnapshots: true},
	{Name: goalArm + "election", Is: "ijongo fuzz -goal election; compared by the situations that have this goal", feedback: all, goal: "election"},
	{Name: goalArm + "recovery", Is: "the same for recovery", feedback: all, goal: "recovery"},
	{Name: goalArm + "membership", Is: "the same for membership", feedback: all, goal: "membership"},
	{Name: "changed", Is: "ijongo fuzz -changed: aimed at where the source differs from the unmodified module", feedback: all, goal: ijon.ChangeGoal, build: changed},
	{Name: "go", Is: "go test -fuzz on the same harness, one worker", engine: goFuzz},
	{Name: "afl-edges", Is: "AFL++ on the same target, code edges alone", engine: aflFuzz, feedback: []string{"edges"}},
	{Name: "afl-levels", Is: "the same, with set, bins, and max as levels", engine: aflFuzz, feedback: levels},
	{Name: "afl-slots", Is: "the same, with set, bins, and max as slots of IJON (AFL++ 5)", engine: aflFuzz, feedback: []string{"edges", "set", "bins", slots}},
	{Name: "afl-both", Is: "the same, with all of these (AFL++ 5)", engine: aflFuzz, feedback: []string{"edges", "set", "bins", "levels", slots}},
	{Name: "afl-beside", Is: "afl-levels, with ijongo mutator beside AFL++'s own", engine: aflFuzz, feedback: levels, mutator: Beside},
	{Name: "afl-mutator", Is: "afl-levels, with ijongo mutator alone", engine: aflFuzz, feedback: levels, mutator: Only},
}

// goalArm begins the names of arms with a goal that the example declares.
const goalArm = "goal-"

// declared is the goal of the arm if the example declares it, or empty.
func (a *Arm) declared() string {
	if strings.HasPrefix(a.Name, goalArm) {
		return a.goal
	}
	return ""
}

// Timed reports whether the budget of the arm is CPU time, because its engine
// does not count events.
func (a *Arm) Timed() bool { return a.engine == goFuzz }

// AFL reports whether AFL++ searches.
func (a *Arm) AFL() bool { return a.engine == aflFuzz }

// Blind reports whether the arm reports no states, so that they cannot be
// measured.
func (a *Arm) Blind() bool { return a.engine != "" || a.build == blind }

// Aimed reports whether the arm needs to know what was changed in the source.
func (a *Arm) Aimed() bool { return a.build == changed }

// Missing is the reason why the arm cannot run with this AFL++, or nil. Tool is
// nil if there is no AFL++.
func (a *Arm) Missing(ctx context.Context, tool *rig.Tool) error {
	switch {
	case !a.AFL():
		return nil
	case tool == nil:
		return errors.New("there is no AFL++")
	case slices.Contains(a.feedback, slots) && !tool.IJON():
		return fmt.Errorf("AFL++ %s has no IJON", tool.Version)
	case a.mutator != Unused:
		return build.FindCompiler(ctx)
	}
	return nil
}

// ParseArms parses names of arms, separated by commas.
func ParseArms(list string) (arms []Arm, err error) {
	for _, name := range strings.Split(list, ",") {
		i := slices.IndexFunc(Arms, func(a Arm) bool { return a.Name == name })
		if i < 0 {
			return nil, fmt.Errorf("no arm %q (there are %s)", name, strings.Join(Names(Arms), ", "))
		}
		if slices.Contains(Names(arms), name) {
			return nil, fmt.Errorf("arm %s twice", name)
		}
		arms = append(arms, Arms[i])
	}
	return arms, nil
}

// Names returns the names of arms.
func Names(arms []Arm) (names []string) {
	for _, a := range arms {
		names = append(names, a.Name)
	}
	return names
}
