package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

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
	site := call.Kind + " " + cause.RoleOf(call.Name)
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
	marks := cause.MarksOf(p, crashes[0])
	if len(marks) != 1 {
		return Window{}, false
	}
	w, ok := WindowOf(l, s, crashes[0], p.Trail[:marks[0]+1])
	return w, ok && w.Closes
}
