package fuzz

import (
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
)

// HookNodes is [Hook] for package nodes. Outside a campaign it calls test for each seed. That includes the seeds that
// saved adds, which run under their names. A campaign never sees those seeds.
func HookNodes(f *testing.F, n run.Nodes, config wire.Config, saved func(add func(name string, seed []byte)), test func(*testing.T, []byte)) {
	if config.Target != f.Name() && !isAFLTarget(f) {
		saved(func(name string, seed []byte) { addNamed(f, name, seed) })
	}
	hook(f, nil, n, config)(test)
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

// addNamed is like f.Add, and names the subtest, for which testing has no function. If this version of Go lacks the
// field, the subtest is called seed#N.
func addNamed(f *testing.F, name string, seed []byte) {
	f.Add(seed)
	if seeds := field(reflect.ValueOf(f), reflect.Slice, "corpus"); seeds.IsValid() {
		if path := field(seeds.Index(seeds.Len()-1), reflect.String, "Path"); path.IsValid() {
			settable(path).SetString(name)
		}
	}
}

// readNodes converts the input of a request, if the answer needs that. It reports whether the request is answered.
func (s *server) readNodes(request *wire.Request) (answered bool, err error) {
	s.played = nil
	n := s.run.nodes
	if n == nil || request.Redraw > 0 {
		return false, nil
	}
	// The text of bytes would cost about as much as their run.
	if wanted := request.Read || request.Trace || request.Census || n.IsText(request.Input); !wanted {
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
	s.played = played
	return false, nil
}
