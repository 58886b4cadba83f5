//go:build go1.27

package rules

import (
	"iter"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// refusing returns a player in whose runs the steps that a function selects do nothing.
func refusing(refuses func(step int, seed uint64) bool) Player {
	return func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
		return func(yield func(wire.Outcome, error) bool) {
			inputs(func(input []byte) bool {
				s, err := scenario.Parse(input)
				if err != nil {
					return yield(wire.Outcome{}, err)
				}
				p := new(wire.Played)
				for i, step := range s.Steps {
					switch {
					case !refuses(i, s.Seed) || step.Rejected:
					case step.HasRecord() || !step.IsRequest():
						p.Idle = append(p.Idle, wire.Idle{Step: i, Lost: step.HasRecord()})
					default:
						p.Failed, p.Doubtful = append(p.Failed, i), append(p.Doubtful, wire.Idle{Step: i})
					}
				}
				return yield(wire.Outcome{Played: p}, nil)
			})
		}
	}
}

func TestStepsThatNoLongerWork(t *testing.T) {
	const (
		nodes, cluster       = "ijongo scenario 3 for nodes\nexpect lost\n", "ijongo scenario 3 for a cluster\nexpect lost\n"
		steady, lucky, drawn = nodes + "fails 100 of 100\n", nodes + "fails 3 of 100\n", nodes + "run 1\n"
	)
	from := func(first int) func(int, uint64) bool { return func(step int, _ uint64) bool { return step >= first } }
	byLuck := func(step int, seed uint64) bool { return (uint64(step)+seed)%3 != 0 }
	writes, recorded := strings.Repeat("do write on a\n", 64), strings.Repeat("do write on a, succeeded\n", 64)
	calls := strings.Repeat("after 1s: do write on a\n", 8)
	for _, test := range []struct {
		name, text string
		refuses    func(step int, seed uint64) bool
		want       Result
	}{
		{"all work", steady + writes, from(64), Fixed},
		{"none works", steady + writes, from(0), Ineffective},
		{"the last no longer works", steady + recorded, from(63), Ineffective},
		{"each works with some seed", steady + recorded, byLuck, Fixed},
		{"a few lucky ones are lost", lucky + recorded, from(60), Fixed},
		{"half are lost", lucky + recorded, from(32), Ineffective},
		{"one operation is lost", drawn + recorded + "do read on a, succeeded\n", from(64), Ineffective},
		{"one call may never have worked", drawn + writes + "do read on a\n", from(64), Fixed},
		{"many calls have worked", drawn + "do read on a\n" + writes, from(1), Ineffective},
		{"it was rejected before", steady + writes + "do read on a, was rejected\n", from(64), Fixed},
		{"one kind of fault is lost", lucky + recorded + "slowdisk a by 1s, was felt\n", from(64), Ineffective},
		{"a fault may never have acted", drawn + writes + "slowdisk a by 1s\n", from(64), Fixed},
		{"written by hand", nodes + "do write on a\n", from(0), Ineffective},
		{"every call of a cluster fails", cluster + calls, from(0), Ineffective},
		{"some call of a cluster works", cluster + calls, from(1), Fixed},
		{"the calls of a cluster are meant to fail", cluster + strings.ReplaceAll(calls, "\n", ", got an error\n"), from(0), Fixed},
	} {
		s, err := scenario.Parse([]byte(test.text))
		if err != nil {
			t.Fatalf("%s: %v", test.name, err)
		}
		v := NewVerdict(s)
		if err := v.TrySeeds(refusing(test.refuses), s, 5); err != nil || v.Result != test.want {
			t.Errorf("%s: got result %d and %v, want result %d", test.name, v.Result, err, test.want)
		}
	}
}
