//go:build go1.27

package worker

import (
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// HookNodes is [Hook] for an engine that has nodes. Outside a campaign it calls test for each seed, and addSaved can supply
// further seeds, which run as subtests with the given names. In a campaign addSaved is not called.
func HookNodes(f *testing.F, e Engine, config wire.Config, addSaved func(add func(name string, seed []byte)), test func(*testing.T, []byte)) {
	if config.Target != f.Name() && !isAFLTarget(f) {
		addSaved(func(name string, seed []byte) { addNamed(f, name, seed) })
	}
	hook(f, e, config)(test)
}

// Refuse ends a fuzz function whose harness has a mistake. A campaign gets the mistake as its error.
func Refuse(f *testing.F, mistake error) {
	if config, err := run.ReadConfig(); err == nil && config.Target == f.Name() {
		link := openLink()
		defer link.close()
		link.fail(mistake)
	}
	Fatal(f, mistake.Error())
}

// addNamed is like f.Add, but also names the seed's subtest. Package testing has no function for that, so addNamed sets
// an unexported field. If this version of Go lacks the field, the subtest is called seed#N.
func addNamed(f *testing.F, name string, seed []byte) {
	f.Add(seed)
	seeds := field(reflect.ValueOf(f), reflect.Slice, "corpus")
	if !seeds.IsValid() {
		return
	}
	path := field(seeds.Index(seeds.Len()-1), reflect.String, "Path")
	if path.IsValid() {
		settable(path).SetString(name)
	}
}

// readNodes converts the input of a request to a scenario of nodes, and keeps it in s.played for the answer. If the
// request asks only for the conversion, or the scenario is refused, no run is needed, and readNodes answers it.
func (s *server) readNodes(request *wire.Request) (answered bool, err error) {
	s.played = nil
	n := s.run.nodes
	if n == nil {
		return false, nil
	}
	n.SetExperiment(request.Experiment)
	if request.Draws() {
		return false, nil
	}
	// Converting a byte input costs about as much as running it, so it is done only on demand.
	needsScenario := request.Read || request.Trace || request.Census || n.IsText(request.Input)
	if !needsScenario {
		return false, nil
	}
	header, played, err := n.Read(request.Input)
	if err != nil {
		return false, err
	}
	if request.Read || played.Refused != nil {
		s.link.send(&wire.Message{Outcome: &wire.Outcome{Input: header, Played: played}})
		return true, nil
	}
	n.SetPatience(request.Patience)
	s.played = played
	return false, nil
}

// rehearse plays an input of nodes once more than was asked, if the build has the race detector. The goroutine that
// fills a cache, or is the first at a sync.Once, happens before all later users. So a race may be hidden in the first
// run of a process, and not in the second. The run that counts repeats any failure or mistake.
func (s *server) rehearse(input []byte) {
	r := s.run
	if r.nodes == nil || r.request.Draws() || !(probe.Run{}).Race() {
		return
	}
	narrate.Stop()
	r.begin(input)
	r.invoke(nil) // nodes have no use for a T
	r.settle(false, false, "")
}

// IsScenario reports whether an input is a scenario of nodes.
func (w *Worker) IsScenario(input []byte) bool {
	return w.run.nodes != nil && w.run.nodes.IsText(input)
}
