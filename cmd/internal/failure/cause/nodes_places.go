package cause

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds where the faults of a failure of nodes have to act: in which function a goroutine waits, which file
// loses writes, which messages are met, and before which calls a node crashes.

const inFunction = "in " // begins the Operation of a delay in a function

// delayAt returns the move of a delay at a trigger.
func delayAt(t *scenario.Trigger) Move {
	m := Move{Verb: scenario.Delay}
	if t == nil {
		return m
	}
	m.Operation = "at " + t.Name
	if _, function, ok := strings.Cut(t.Name, " "+inFunction); ok && t.Kind == scenario.Code {
		m.Operation = inFunction + function
	}
	return m
}

// function returns the function in which m is a delay, and reports whether it is one. A preemption there makes m too.
func (m Move) function() (string, bool) {
	function, ok := strings.CutPrefix(m.Operation, inFunction)
	return function, ok && m.Verb == scenario.Delay
}

// hasPlace reports whether m acts at a place of its own, so that no other fault stands for it.
func (m Move) hasPlace() bool {
	switch m.Verb {
	case scenario.PowerCut, scenario.Fail, scenario.FailDisk, scenario.Stall, scenario.Change:
		return true
	}
	return m.Verb == scenario.Delay && m.Operation != ""
}

var digits = regexp.MustCompile(`\d+`)

// SameFile reports whether two files have one role. They are numbered differently in each run, so digits do not count.
func SameFile(a, b string) bool {
	return digits.ReplaceAllString(a, "") == digits.ReplaceAllString(b, "")
}

// isLike reports whether two moves have the same kind and the same place.
func (m Move) isLike(other Move) bool {
	switch {
	case m.Verb != other.Verb:
		return false
	case m.Verb == scenario.PowerCut && !SameFile(m.Operation, other.Operation), m.Verb != scenario.PowerCut && m.Operation != other.Operation:
		return false
	case m.meets == nil || other.meets == nil:
		return true
	case m.isCrash(): // the ends of a window depend on the run
		return slices.ContainsFunc(m.meets, func(call string) bool { return slices.Contains(other.meets, call) })
	}
	return slices.Equal(m.meets, other.meets)
}

// mostPreempted is how many functions a race between goroutines is expected to have.
const mostPreempted = 2

// findPlaces adds the places to the moves of c.
func (c *Cause) findPlaces(l *lab.Lab) {
	l.Doing = "finding where the faults have to act"
	for i := range c.Moves {
		m := &c.Moves[i]
		steps := edit.Where(c.Scenario, m.isOf)
		switch {
		case m.Verb == scenario.Delay && (c.namesItsPlace() || onlyTakesTime(l, c.Scenario, steps)):
			m.Operation = ""
		case m.Verb == scenario.Kill && c.needs(l, withKills):
			c.findLoss(l, m, steps)
		case c.hasBranches() || c.namesItsPlace(): // they say more, and many messages and calls may lead there
		case m.Verb == scenario.Kill:
			if w, ok := closedWindow(l, c.Scenario, steps); ok {
				m.meets = w.sites()
			}
		case m.Verb == scenario.Partition || m.Verb == scenario.Duplicate:
			m.meets = kindsMet(l, c.Scenario, steps)
		}
	}
	if c.Scenario.Preempt > 0 && !c.namesItsPlace() && c.needs(l, withoutPreemptions) {
		functions := preemptedIn(l, c.Scenario)
		if len(functions) > mostPreempted && c.hasBranches() { // they only keep the luck of one seed
			return
		}
		for _, function := range functions {
			if m := (Move{Verb: scenario.Delay, Operation: inFunction + function}); !slices.ContainsFunc(c.Moves, m.isLike) {
				c.Moves = append(c.Moves, m)
			}
		}
	}
}

// findLoss completes the move of some crashes that have to be power cuts.
func (c *Cause) findLoss(l *lab.Lab, m *Move, steps []int) {
	c.lostFile = lostFile(l, c.Scenario)
	if w, ok := closedWindow(l, c.Scenario, steps); ok {
		first := w.Calls[w.First]
		atFirst := wire.Experiment{Step: steps[0], Machine: first.Machine, Point: first.Number}
		if l.FailsIn(lab.With(withKills(c.Scenario), atFirst)) {
			// No sync is missing. The power cut only takes the node back to a call at which any crash does harm.
			if !c.hasBranches() {
				m.meets = w.sites()
			}
			return
		}
	}
	m.Verb = scenario.PowerCut
	c.loss = lossOf(l, c.Scenario, ofNodes{})
	if c.lostFile != "" {
		m.Operation = "losing writes of " + c.lostFile
	}
}

// needs reports whether some failing runs of nodes all pass once they are weakened.
func (c *Cause) needs(l *lab.Lab, weakened func(*scenario.Scenario) *scenario.Scenario) bool {
	const tried = 8
	stillFails := func(r *run) bool { return l.Fails(weakened(r.scenario)) }
	return !slices.ContainsFunc(ordered.Head(c.failing, tried), stillFails) && l.Err() == nil
}

func withKills(s *scenario.Scenario) *scenario.Scenario { return edit.Killed(s, powerCuts(s)...) }

func withoutPreemptions(s *scenario.Scenario) *scenario.Scenario {
	s = s.Clone()
	s.Preempt = 0
	return s
}

func powerCuts(s *scenario.Scenario) []int { return edit.Where(s, Move{Verb: scenario.PowerCut}.isOf) }

// onlyTakesTime reports whether a scenario also fails if some delays pause their whole node. No other goroutine
// overtakes the delayed one then, so its place does not matter.
func onlyTakesTime(l *lab.Lab, s *scenario.Scenario, delays []int) bool {
	paused := edit.Steps(s, func(step *scenario.Step) {
		step.Action = scenario.Action{Verb: scenario.Pause, Target: step.Target, For: step.By}
	}, delays...)
	return l.Fails(paused)
}

// preemptedIn returns the functions in which the goroutines of a failing scenario have to be preempted.
func preemptedIn(l *lab.Lab, s *scenario.Scenario) (needed []string) {
	var spared []string
	for {
		p, _ := l.Trail(lab.With(s, wire.Experiment{Unpreempted: spared})) // another order may lead to other functions
		i := slices.IndexFunc(p.Trail, func(point wire.Point) bool {
			return point.Kind == wire.PointPreempted && !slices.Contains(needed, point.Name)
		})
		if i < 0 {
			return needed
		}
		more := append(slices.Clip(spared), p.Trail[i].Name)
		if l.FailsIn(lab.With(s, wire.Experiment{Unpreempted: more})) {
			spared = more
		} else {
			needed = append(needed, p.Trail[i].Name)
		}
	}
}

// lostFile returns the first file whose lost writes alone make a scenario fail, or "".
func lostFile(l *lab.Lab, s *scenario.Scenario) string {
	p, _ := l.Trail(lab.With(s, wire.Experiment{}))
	for _, file := range filesWritten(p) {
		if l.Fails(losingOnly(s, file)) {
			return file
		}
	}
	return ""
}

func filesWritten(p *wire.Played) []string {
	return NamesOf(ordered.Filter(p.Trail, func(point wire.Point) bool { return point.Kind == "write" && point.Name != "" }))
}

// losingOnly returns a scenario whose power cuts spare all files but one.
func losingOnly(s *scenario.Scenario, file string) *scenario.Scenario {
	return LosingOnly(s, "writes", file, powerCuts(s)...)
}

// LosingOnly returns a scenario of nodes in which some power cuts lose only the "writes" or the "tail" of one file. One
// that loses a tail still does, and one that spares the file becomes a kill.
func LosingOnly(s *scenario.Scenario, losing, file string, cuts ...int) *scenario.Scenario {
	for _, i := range cuts {
		if of := s.Steps[i].LosingOf; of != "" && !SameFile(of, file) {
			s = edit.Killed(s, i)
			continue
		}
		s = edit.Steps(s, func(step *scenario.Step) {
			if step.Losing != "tail" {
				step.Losing = losing
			}
			step.LosingOf = file
		}, i)
	}
	return s
}

// Fates has what becomes of a message, by the kind of its point.
var Fates = map[string]string{
	scenario.Lose.String(): "lost", scenario.Postpone.String(): "late", scenario.Reorder.String(): "late", scenario.Duplicate.String(): "duplicated",
}

// messagesMet returns the messages that the fault of a step has met. A cut has some only in a selective experiment.
func messagesMet(p *wire.Played, step int) []wire.Point {
	return ordered.Filter(p.Trail, func(point wire.Point) bool { return point.Step == step && Fates[point.Kind] != "" })
}

// NamesOf returns the names of some points, each once.
func NamesOf(points []wire.Point) (names []string) {
	for _, p := range points {
		names = ordered.Add(names, p.Name)
	}
	return names
}

// A Meeting is the messages that the fault of a step of nodes has to meet.
type Meeting struct {
	Messages   []wire.Point
	Experiment wire.Experiment // in which the fault meets only these
	Played     *wire.Played    // its run
}

// MeetingOf finds the meeting of a step, which has no messages if they are not known. A lasting fault meets many kinds
// of message, so it spares one after the other.
func MeetingOf(l *lab.Lab, s *scenario.Scenario, step int) Meeting {
	only := func(names []string, others bool) wire.Experiment {
		return wire.Experiment{Selective: true, Step: step, Messages: names, OtherMessages: others}
	}
	meeting := func(x wire.Experiment) Meeting {
		p, fails := l.Trail(lab.With(s, x))
		if !fails {
			return Meeting{}
		}
		return Meeting{messagesMet(p, step), x, p}
	}
	if isLasting := !s.Steps[step].Verb.TakesMessages() || s.Steps[step].Every != ""; !isLasting {
		return meeting(wire.Experiment{})
	}
	names := NamesOf(meeting(only(nil, true)).Messages)
	for _, name := range slices.Backward(slices.Clone(names)) {
		rest := ordered.Filter(names, func(other string) bool { return other != name })
		if l.FailsIn(lab.With(s, only(rest, false))) {
			names = rest
		}
	}
	return meeting(only(names, false))
}

// kindsMet returns the kinds of message that some steps have to meet, or nil if that is not known of each step.
func kindsMet(l *lab.Lab, s *scenario.Scenario, steps []int) []string {
	var all []wire.Point
	for _, step := range steps {
		messages := MeetingOf(l, s, step).Messages
		if len(messages) == 0 {
			return nil
		}
		all = append(all, messages...)
	}
	return slices.Sorted(slices.Values(NamesOf(all)))
}

// MarksOf returns the indexes of the points at which a step has acted on a node.
func MarksOf(p *wire.Played, step int) (marks []int) {
	for i, point := range p.Trail {
		if point.Kind == wire.PointActed && point.Step == step {
			marks = append(marks, i)
		}
	}
	return marks
}

// CallsOf returns the sends, writes and syncs of a node.
func CallsOf(node string, points []wire.Point) []wire.Point {
	return ordered.Filter(points, func(p wire.Point) bool { return p.Machine == node && p.Number != 0 })
}

// A Window is the calls of a node before which a crash makes the run fail.
type Window struct {
	Played        *wire.Played // the run without the crash
	Calls         []wire.Point // all calls of the node in that run
	First, Last   int          // indexes of Calls
	Opens, Closes bool         // a crash is harmless before the window, and after it
}

// WindowOf moves the crash of a step from one call of its node to another. The points are those of the failing run, up
// to the mark of the crash. WindowOf reports false if the run does not fail with the crash at a call.
func WindowOf(l *lab.Lab, s *scenario.Scenario, step int, points []wire.Point) (w Window, ok bool) {
	node := points[len(points)-1].Machine
	at := func(number int) wire.Experiment { return wire.Experiment{Step: step, Machine: node, Point: number} }
	failsWith := func(x wire.Experiment) bool { return l.FailsIn(lab.With(s, x)) }
	w.Played, _ = l.Trail(lab.With(s, at(wire.NoPoint)))
	w.Calls = CallsOf(node, w.Played.Trail)
	fails := func(i int) bool { return failsWith(at(w.Calls[i].Number)) }

	// The crash has come after the last call so far, or in its place.
	next := len(CallsOf(node, points))
	own := slices.IndexFunc([]int{next, next - 1}, func(i int) bool { return 0 <= i && i < len(w.Calls) && fails(i) })
	if own < 0 {
		return w, false
	}
	w.First, w.Opens = lab.Edge(next-own, -1, fails)
	w.Last, w.Closes = lab.Edge(next-own, len(w.Calls), fails)
	if !w.Closes { // no later call shows whether a crash is harmless after the last one
		afterwards := at(w.Calls[w.Last].Number)
		afterwards.AfterWork = true
		w.Closes = !failsWith(afterwards)
	}
	return w, true
}

// siteOf names a call by what it does and where.
func siteOf(p *wire.Played, call wire.Point) string {
	site := call.Kind + " " + digits.ReplaceAllString(call.Name, "")
	if stack := p.CallersOf(call); len(stack) > 0 {
		site += " " + stack[0].Pos
	}
	return site
}

// sites returns those of the calls in the window.
func (w Window) sites() (sites []string) {
	for _, call := range w.Calls[w.First : w.Last+1] {
		sites = append(sites, siteOf(w.Played, call))
	}
	return sites
}

// closedWindow returns the window of the only crash of a scenario. It reports false if there are several crashes, or if
// a later one does harm too.
func closedWindow(l *lab.Lab, s *scenario.Scenario, crashes []int) (Window, bool) {
	if len(crashes) != 1 {
		return Window{}, false
	}
	p, _ := l.Trail(lab.With(s, wire.Experiment{}))
	marks := MarksOf(p, crashes[0])
	if len(marks) != 1 {
		return Window{}, false
	}
	w, ok := WindowOf(l, s, crashes[0], p.Trail[:marks[0]+1])
	return w, ok && w.Closes
}

// needsTrail reports whether only the points of a run show whether it makes the moves of c.
func (c *Cause) needsTrail() bool {
	return c.lostFile != "" || slices.ContainsFunc(c.Moves, func(m Move) bool { return m.meets != nil })
}

// stepsFor returns the steps of a run that make a move at its place, or may do so.
func (r *run) stepsFor(m Move) []int {
	p := r.outcome.Played
	return slices.DeleteFunc(edit.Where(r.scenario, m.isOf), func(i int) bool {
		var met []string
		switch step := r.scenario.Steps[i]; {
		case m.meets == nil:
			return false
		case step.Verb.TakesMessages():
			met = NamesOf(messagesMet(p, i))
		case step.Before.Nth > 0:
			for _, mark := range MarksOf(p, i) {
				if calls := CallsOf(p.Trail[mark].Machine, p.Trail[:mark]); len(calls) > 0 {
					met = append(met, siteOf(p, calls[len(calls)-1]))
				}
			}
		default: // the trail does not say what a partition, a pause or a crash between two tasks meets
			return false
		}
		return !slices.ContainsFunc(met, func(name string) bool { return slices.Contains(m.meets, name) })
	})
}
