package main

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// Unmodified etcd/raft and dBFT give the same timelines and feedback in a second process, which plays the inputs in
// the opposite order. No sidecar replaces anything.
func TestDeterministicLibraries_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, c := range []struct {
		name    string
		library library
		sidecar string
		inputs  int
		traced  bool // the timelines are compared too, which is slow
		differs bool
	}{
		{"raft", etcdRaft, etcdRaft.sidecar(), 100, true, false},
		{"dbft", dBFT, dBFT.sidecar(), 100, true, false},
		{"feedback of raft", etcdRaft, etcdRaft.sidecar(), 1000, false, false},
		{"feedback of dbft", dBFT, dBFT.sidecar(), 1000, false, false},
		{"not in a sidecar", dBFT, "ijon 1\n", 10, true, false},
		{"off", dBFT, "ijon 1\npackage " + dBFT.module + "\ndeterministic off\n", 10, true, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, err := newPlayer(t.Context(), "../"+c.library.example, c.sidecar, t.TempDir(), c.inputs)
			if err != nil {
				t.Fatal(err)
			}
			first, err := p.play(t.Context(), c.traced)
			if err != nil {
				t.Fatal(err)
			}
			slices.Reverse(p.inputs)
			second, err := p.play(t.Context(), c.traced)
			if err != nil {
				t.Fatal(err)
			}
			slices.Reverse(second)
			var differing []int
			for i, o := range first {
				if c.traced && len(o.Timeline) == 0 {
					t.Fatalf("input %d has no timeline: %s", i, o.Text)
				}
				if o.Hash != second[i].Hash || !slices.Equal(o.Timeline, second[i].Timeline) {
					differing = append(differing, i)
				}
			}
			if differs := len(differing) > 0; differs != c.differs {
				t.Errorf("the runs of the inputs %v differ; want a difference: %v", differing, c.differs)
			}
		})
	}
}
