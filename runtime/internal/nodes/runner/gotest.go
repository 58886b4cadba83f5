//go:build go1.27

package runner

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/saved"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A goTest runs a harness under plain go test.
type goTest struct {
	*Runner
	f     *testing.F
	saved map[string]scenario.File // by path: its scenarios, and those that no other fuzz function replays
}

// addSaved adds a seed input for each saved scenario. The input is the file's path, because go test -fuzz would mutate
// a scenario's text into invalid scenarios.
func (g *goTest) addSaved(add func(name string, seed []byte)) {
	g.saved = map[string]scenario.File{}
	for _, file := range scenario.Saved(".") {
		if saved.Takes(g.name, file.Test) {
			g.saved[file.Path] = file
			add(file.Name, []byte(file.Path))
		}
	}
	if err := g.world.Harness.CanRun(); err != nil && len(g.saved) == 0 {
		g.f.Skip(err)
	}
}

func (g *goTest) run(t *testing.T, seed []byte) {
	switch file, isSaved := g.saved[string(seed)]; {
	case !isSaved:
		g.play(t, seed, "")
	case file.Test != "" && file.Test != g.name:
		worker.Fatal(t, saved.Unjudged(t, file.Path+", whose fuzz function "+file.Test+" is renamed, deleted or behind a build tag"))
	default:
		g.replay(t, file.Path)
	}
}

// play runs an input, and fails the test if the run fails. It appends the advice to the failure's message.
func (g *goTest) play(t *testing.T, input []byte, advice string) {
	var o run.Outcome
	failOn(t, g.Run(input, &o))
	if f := o.Failure; f != nil {
		worker.Fatal(t, violationText(f)+advice)
	}
}

// cover runs an input for its coverage, and leaves a failure to the replay of ijongo test. This process serves ordinary
// tests too, so the code may have kept a real time, which is years from that of the run.
func (g *goTest) cover(t *testing.T, input []byte) {
	var o run.Outcome
	defer func() {
		if recover() != nil || o.Failure != nil {
			refuseUnjudged(t, "whose code has read the real clock outside the run")
		}
	}()
	failOn(t, g.Run(input, &o))
}

// failOn ends the test if the harness has a mistake.
func failOn(t *testing.T, mistake error) {
	if mistake != nil {
		HandOver(t, mistake)
		worker.Fatal(t, mistake.Error())
	}
}

// HandOver gives a mistake of the harness to ijongo test, which reports it, and skips the test. It returns only if
// ijongo test is not running the test.
func HandOver(t testing.TB, mistake error) {
	path := os.Getenv(args.EnvMistakes)
	if path == "" {
		return
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err == nil {
		_, err = fmt.Fprintf(file, "%s: %v\n", t.Name(), mistake)
		err = errors.Join(err, file.Close())
	}
	if err != nil {
		worker.Fatal(t, errors.Join(mistake, err).Error())
	}
	t.Skip(mistake)
}

// replay tests a saved scenario. The test also fails if this build could not have shown the scenario's bug.
func (g *goTest) replay(t *testing.T, path string) {
	x, err := g.load(path)
	if err != nil {
		worker.Fatal(t, err.Error())
	}
	if why := g.whyCannotRun(x); why != "" {
		refuseUnjudged(t, why)
	}
	if ran, err := saved.RunWithout(t, x.scenario.Build.Unset); err != nil {
		worker.Fatal(t, err.Error())
	} else if ran {
		return
	}
	if x.refused != nil {
		worker.Fatal(t, fmt.Sprintf("%s:%v", path, x.refused))
	}
	if draw.HasRealTime() && saved.Skips() {
		g.cover(t, x.input)
	} else {
		g.play(t, x.input, "\nijongo explain draws the run of "+path+clockAdvice())
	}
	if why := g.whyCannotJudge(t, x); why != "" {
		refuseUnjudged(t, why)
	}
	if !saved.Skips() {
		g.judge(t, path, x.scenario)
	}
}

// clockAdvice returns a line for a failure of plain go test, or "". An edit may have made the code read the clock since
// the search has tried its scenario in this build, and nothing here can notice that.
func clockAdvice() string {
	if isInstrumented() {
		return ""
	}
	return "\ngo test has the real clock, so it cannot judge nodes that use package time (then add the line: needs ijongo test)"
}

// load reads and translates a saved scenario.
func (g *goTest) load(path string) (*translation, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	// Parse the text here, because translate would take a scenario without its first line for a byte input.
	if _, err := scenario.ParseFile(path, text); err != nil {
		return nil, fmt.Errorf("%s:%w", path, err)
	}
	return g.translate(text)
}

// whyCannotRun says why this build cannot run a scenario, as a clause for refuseUnjudged, or returns "".
func (g *goTest) whyCannotRun(x *translation) string {
	build := x.scenario.Build
	switch {
	case g.world.Harness.CanRun() != nil:
		return "whose nodes have goroutines"
	case lacksAnnotations(x):
		return "whose triggers wait for annotations"
	case x.scenario.Check == wire.NodeHangCheck && !isInstrumented():
		return "whose endless loop only the instrumented build can end"
	case x.scenario.NeedsCopy && !isInstrumented() && os.Getenv(args.EnvTrial) == "": // a failure would prove nothing either
		return "which is only known to fail in the instrumented build, with its clock, random numbers and annotations"
	case len(build.With) > 0:
		return "which has a line with"
	case saved.Lacking(build.Env) != "":
		return "which needs $" + saved.Lacking(build.Env) + " as its line env says"
	}
	return ""
}

// lacksAnnotations reports whether the triggers of a scenario wait for annotations that this build does not have.
func lacksAnnotations(x *translation) bool {
	isAnnotation := func(s scenario.State) bool { return s.Kind == scenario.Annotation }
	if !slices.ContainsFunc(x.scenario.States(), isAnnotation) {
		return false
	}
	if !isInstrumented() {
		return true
	}
	// ijongo test measures coverage in an instrumented build that lacks the automatically added annotations. If that
	// build refuses the scenario, assume that a trigger names such an annotation. The separate replay has them all.
	return x.refused != nil && saved.Skips()
}

// isInstrumented reports whether ijongo has built the program, so that annotations are more than comments.
func isInstrumented() bool {
	module, _ := probe.Program()
	return module != ""
}

// whyCannotJudge says why the pass of a scenario proves nothing, as a clause for refuseUnjudged, or returns "".
func (g *goTest) whyCannotJudge(t *testing.T, x *translation) string {
	s := x.scenario
	expectsFailure := s.Expect != ""
	switch {
	case isInstrumented():
		return ""
	case !hasTags(s.Build.Tags):
		return "which needs -tags " + s.Build.Tags
	case !expectsFailure && len(s.Build.Annotations) > 0:
		return "which needs its annotations"
	case rules.NeedsCheck(s) && !g.makesCheck(t, x): // it is gone, or is an annotation, which is only a comment here
		return fmt.Sprintf("which expects %q, and the run has made no check of that name", cmp.Or(s.Check, s.Expect))
	case !expectsFailure && !g.world.Tally.Conclusive():
		return "in whose run the checks had nothing to judge"
	}
	return ""
}

// hasTags reports whether the program was built with all tags of a list such as "purego,debug".
func hasTags(list string) bool {
	var built []string
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, setting := range info.Settings {
			if setting.Key == "-tags" {
				built = strings.Split(setting.Value, ",")
			}
		}
	}
	wanted := strings.Fields(strings.ReplaceAll(list, ",", " "))
	return !slices.ContainsFunc(wanted, func(tag string) bool { return !slices.Contains(built, tag) })
}

// refuseUnjudged ends the test of a scenario that go test cannot judge.
func refuseUnjudged(t *testing.T, why string) {
	worker.Fatal(t, saved.Unjudged(t, "this scenario, "+why))
}
