package report

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestSteeringNotes(t *testing.T) {
	never := wire.Topic{Name: "never"}
	for name, c := range map[string]struct {
		s    wire.Steering
		want []string
	}{
		"only stored inputs": {
			wire.Steering{Topics: []wire.Topic{never, {Name: "term", Best: "3"}}},
			[]string{"the search has tried nothing new, because it repeats the saved runs first (give it more -execs or -time)"},
		},
		"no states": {
			wire.Steering{Runs: 60, Topics: []wire.Topic{{Name: "syscall fsync"}, never}},
			[]string{"no state of a machine was visited in 60 runs, so all faults came at random times (annotate the servers: SUGGEST)"},
		},
		"no injections": {
			wire.Steering{Runs: 1, States: 1, Topics: []wire.Topic{{Name: "elected", States: 1}}},
			[]string{"no fault was injected at a state in 1 run"},
		},
		"retired without an injection": {
			wire.Steering{Runs: 9, Topics: []wire.Topic{{Name: "term", Best: "7", Retired: true}}},
			[]string{"no fault was injected at a state in 9 runs"},
		},
		"trouble": {
			wire.Steering{
				Runs: 90, States: 2, Struck: 1, Strikes: 4, Branches: 3, Note: "no room", Compared: 2, Differed: 1,
				Topics: []wire.Topic{{Name: "term", States: 2, Struck: 1, Strikes: 4, Best: "2", Steps: 5}},
			},
			[]string{
				"a snapshot was refused or lost, so the steps that led to it are replayed: no room",
				"nondeterministic: 1 of 2 runs that were replayed differed, so a failure may not replay (-json has the scenario of the first as Differs)",
			},
		},
	} {
		if got := steeringNotes(&c.s, "SUGGEST"); !slices.Equal(got, c.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", name, got, c.want)
		}
	}
}
