//go:build go1.27

package executor

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const usualTurns = 100_000

var cutting = &spec.Spec{CostLimit: 10}

// limited plays a run that takes some times the usual turns while a check fails, and returns its overrun.
func limited(l *limiter, c *spec.Spec, times uint64, check string, fails bool, reported ...string) *run.Overrun {
	var limit control.Limit
	l.open(&run.Request{Usual: usualTurns, Reported: reported}, c)
	l.impose(&limit, false)
	turns := times * usualTurns
	if limit.Review(turns, true, check) {
		turns, fails = limit.Turns+1, false
	}
	l.ended(&limit, turns, true, fails)
	var o run.Outcome
	l.describe(&o)
	return o.Overrun
}

func TestWhichOverrunsAreCut(t *testing.T) {
	for _, test := range []struct {
		name    string
		between int // usual runs before each long one
		fails   bool
		played  int // of 10 long runs
	}{
		{"frequent", 0, false, freeOverruns},
		{"failing", 0, true, 1},
		{"occasional", 500, false, 10},
	} {
		l, played := new(limiter), 0
		for range 10 {
			for k := 0; k < test.between; k++ {
				if o := limited(l, cutting, 1, "", false); o != nil {
					t.Fatalf("%s: a usual run has the overrun %+v", test.name, o)
				}
			}
			if !limited(l, cutting, 100, "it settles", test.fails).Cut {
				played++
			}
		}
		if played != test.played {
			t.Errorf("%s: %d runs went on to their end, want %d", test.name, played, test.played)
		}
		if o := limited(l, cutting, 100, "another check", false); o.Cut || o.Place != `while "another check" was failing` {
			t.Errorf("%s: the first of a new kind: %+v", test.name, o)
		}
	}
}

func TestAnOverrunIsCutAtACheckThatHasBeenReported(t *testing.T) {
	l := new(limiter)
	if o := limited(l, cutting, 1, "it settles", true, "it settles"); o != nil {
		t.Errorf("a usual run has the overrun %+v", o)
	}
	if !limited(l, cutting, 100, "it settles", true, "it settles").Cut || limited(l, cutting, 100, "another", true, "it settles").Cut {
		t.Error("only the run at the reported check is to be cut")
	}
	var limit control.Limit
	l.open(&run.Request{Usual: usualTurns, Reported: []string{"it settles"}}, cutting)
	l.impose(&limit, false)
	if limit.Review(2*limit.Turns, false, "") || !limit.Review(3*limit.Turns, true, "it settles") {
		t.Errorf("a run that has passed the limit during its faults is to go on until that check fails: %+v", limit.Overrun)
	}
}

func TestTheLimitOfARun(t *testing.T) {
	for _, test := range []struct {
		usual float64
		times int
		want  uint64
	}{{0, 10, 0}, {100, 10, wire.CostlyTurns}, {usualTurns, 30, 30 * usualTurns}, {usualTurns, -1, 0}} {
		var l limiter
		if l.open(&run.Request{Usual: test.usual}, &spec.Spec{CostLimit: test.times}); l.terms.Turns != test.want {
			t.Errorf("%+v: got %d", test, l.terms.Turns)
		}
	}
}
