package flake

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Meeting says whether a search also runs the tests of a package in one process, where
// they share its variables and parallel tests overlap. The seed shuffles them, and delays none.
type Meeting int

const (
	Never     Meeting = iota
	Sometimes         // with a quarter of the seeds, and at least eight
	Always            // with every seed
	Only              // and never alone
)

// seeds returns how many of so many seeds the tests run together with.
func (m Meeting) seeds(n int) int {
	if m == Sometimes {
		return min(n, max(n/4, 8))
	}
	return n
}

// A group is as large as fits these limits. The others follow in further groups.
const (
	groupTests     = 500
	groupSimulated = 2 * time.Minute // well within the timeout
	groupShare     = 8               // of the limit on real time, it may use one part in so many
)

// Together returns a test that runs tests of one binary in one process.
func Together(tests []*Test) *Test {
	if len(tests) == 1 {
		return tests[0]
	}
	g := &Test{Binary: tests[0].Binary, members: tests, usual: usual{}}
	for _, t := range tests {
		maps.Copy(g.usual, t.usual)
	}
	return g
}

// groups divides the tests of a package that pass alone into groups of two or more.
func groups(trials []*Trial) (list []*Test) {
	var tests []*Test
	var cpu, simulated time.Duration
	flush := func() {
		if len(tests) > 1 {
			list = append(list, Together(tests))
		}
		tests, cpu, simulated = nil, 0, 0
	}
	for _, t := range trials {
		if t.calm.Outcome != Pass {
			continue
		}
		length := t.calm.Simulated
		if t.Binary.Leaks {
			length -= leakPatience
		}
		if len(tests) == groupTests || cpu+t.calm.CPU > t.Binary.Wall/groupShare || simulated+length > groupSimulated {
			flush()
		}
		tests, cpu, simulated = append(tests, t.Test), cpu+t.calm.CPU, simulated+length
	}
	flush()
	return list
}

// victim returns the member of a group that has failed in a run, or was running when it ended.
func (t *Test) victim(r *Run) *Test {
	name := topLevel(r.Failure.Test)
	if running := transcribe(r.Log).running; name == "" && len(running) > 0 {
		name = running[len(running)-1]
	}
	return cmp.Or(ordered.Find(t.members, func(m *Test) bool { return m.Name == name }), t.members[len(t.members)-1])
}

// Seeds that are tried before a test alone, or a smaller group, counts as passing.
const (
	aloneTries = 40
	groupTries = 8
)

// A separation looks for the fewest tests that still fail in the same way.
type separation struct {
	group   *Test
	failing *Run
	time    time.Duration // of CPU that is left
}

// fails reports whether these tests fail with one of so many seeds, and then goes on from there.
// The seed that has failed comes first, as it keeps the order of the tests.
func (p *separation) fails(ctx context.Context, tests []*Test, tries int) (bool, error) {
	g := Together(tests)
	if len(tests) == 1 {
		g = &Test{Binary: g.Binary, Name: g.Name} // the search may be using the test itself
	}
	for seed := p.failing.World.Seed; tries > 0 && p.time > 0; seed, tries = g.quietSeed(seed), tries-1 {
		r, err := g.seed(ctx, seed, nil)
		if err != nil {
			return false, err
		}
		if p.time -= r.CPU; totalDelay(r.Disturbances) == 0 && r.fails(p.failing.Failure) {
			p.group, p.failing = g, r
			return true, nil
		}
	}
	return false, nil
}

// explainGroup explains the failure of a group by as few of its tests as possible.
func (t *Test) explainGroup(ctx context.Context, failed *Run) (*Flake, error) {
	p := separation{t, failed, reduceTime}
	if failed.Outcome == Killed {
		return t.explain(ctx, failed)
	}
	victim := t.victim(failed)
	if _, err := p.fails(ctx, []*Test{victim}, aloneTries); err != nil {
		return nil, err
	}
	for size := len(p.group.members) / 2; size > 0; size /= 2 {
		for at := 0; at < len(p.group.members); {
			all := p.group.members
			end := min(at+size, len(all))
			rest := slices.Concat(all[:at], all[end:])
			kept := failed.Failure.Test != "" && slices.Contains(all[at:end], victim)
			if kept {
				rest = slices.Insert(rest, at, victim)
			}
			fails := false
			if len(rest) < len(all) && len(rest) > 0 && !(len(rest) == 1 && rest[0] == victim) {
				var err error
				if fails, err = p.fails(ctx, rest, groupTries); err != nil {
					return nil, err
				}
			}
			if !fails {
				at = end
			} else if kept {
				at++
			}
		}
	}
	return p.group.explain(ctx, p.failing)
}

// meet notes in a flake of a group which test fails, and which others it takes.
func (t *Test) meet(f *Flake, r *Run) {
	f.Test, f.With, f.After = t.victim(r).Name, nil, true
	began := max(strings.LastIndex(r.Log, "=== RUN   "+f.Test+"\n"), strings.LastIndex(r.Log, "=== CONT  "+f.Test+"\n"), 0)
	for _, m := range t.members {
		if m.Name != f.Test {
			f.With = append(f.With, m.Name)
			f.After = f.After && strings.Contains(r.Log[:began], "--- PASS: "+m.Name+" (")
		}
	}
}
