//go:build go1.27

package probe

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
)

func valueTerm(t TermType, index uint64) Term { return Term{Op: TermValue, Type: t, N: index} }
func keptTerm(t TermType, index uint64) Term  { return Term{Op: TermKept, Type: t, N: index} }
func boolTerm(op TermOp, args ...Term) Term   { return Term{Op: op, Type: TypeBool, Args: args} }

// drawCondition returns one about the two values of a passage and two kept ones, all of the type int8.
func drawCondition(r *rand.Rand) Term {
	operand := func(leaf func(TermType, uint64) Term) Term {
		x := leaf(TypeInt8, r.Uint64N(2))
		switch r.IntN(8) {
		case 0: // it wraps around
			return Term{Op: TermAdd, Type: TypeInt8, Args: []Term{x, {Op: TermConst, Type: TypeInt8, N: 120}}}
		case 1:
			return Term{Op: TermSub, Type: TypeInt8, Args: []Term{x, keptTerm(TypeInt8, r.Uint64N(2))}}
		}
		return x
	}
	switch r.IntN(8) {
	case 0:
		return boolTerm(TermNot, drawCondition(r))
	case 1:
		return boolTerm([]TermOp{TermAnd, TermOr, TermEqual}[r.IntN(3)], drawCondition(r), drawCondition(r))
	}
	args := []Term{operand(valueTerm), operand(keptTerm)}
	r.Shuffle(2, func(i, k int) { args[i], args[k] = args[k], args[i] })
	return boolTerm([]TermOp{TermLess, TermLess, TermAtMost, TermAtMost, TermEqual, TermDiffers}[r.IntN(6)], args...)
}

// Each suspicion is matched twice: once as usual, and once with all attempts.
func TestNeedlessAttemptsChangeNothing(t *testing.T) {
	r := rand.New(rand.NewPCG(testseed.Of(1), 0))
	pruned := 0
	for range 400 {
		s := &Suspicion{Stages: []Stage{{Place: PlaceRequest, Keep: []Term{valueTerm(TypeInt8, 0), valueTerm(TypeInt8, 1)}}}}
		for range 1 + r.IntN(3) {
			stage := Stage{Place: testPlaces[r.IntN(len(testPlaces))], Parts: []Part{{Term: drawCondition(r)}}}
			for range 2 {
				stage.Keep = append(stage.Keep, []func(TermType, uint64) Term{valueTerm, keptTerm}[r.IntN(2)](TypeInt8, r.Uint64N(2)))
			}
			if r.IntN(2) == 0 {
				stage.Unless = []Stage{{Place: PlaceCrash, Parts: []Part{{Term: drawCondition(r)}}}}
			}
			s.Stages = append(s.Stages, stage)
		}
		usual, complete := onlySuspicion(t, s), matcher.add(s)
		for i := range complete.steps {
			complete.steps[i].waiting.dominance = dominance{}
		}
		for i, moment := 0, int32(1); i < 200; i++ {
			moment += min(r.Int32N(5), 1) // some passages are of one event
			p := Passage{Place: PlaceRequest, Moment: moment, Values: [MaxValues]uint64{r.Uint64N(16), r.Uint64N(16)}}
			if r.IntN(8) == 0 {
				p.Place = testPlaces[r.IntN(len(testPlaces))]
			}
			var passed [2][MaxStages]bool
			Run{}.Match(&p, func(a Advance) { passed[a.Suspicion][a.Stage] = a.Distance == 0 })
			if passed[0] != passed[1] {
				t.Fatalf("stages %+v\npassage %d has passed %v, want %v", s.Stages, i, passed[0], passed[1])
			}
		}
		if len(usual.steps[1].waiting.first) < len(complete.steps[1].waiting.first) {
			pruned++
		}
	}
	if pruned < 50 {
		t.Errorf("only %d suspicions have had needless attempts", pruned)
	}
}

// A longLog has one check with two stages, at which a node applies a key and an index.
type longLog struct {
	moment int32
}

var (
	sameKey                 = boolTerm(TermEqual, valueTerm(TypeUint64, 0), keptTerm(TypeUint64, 0))
	indexBefore, indexAfter = keptTerm(TypeUint64, 1), valueTerm(TypeUint64, 1)
)

// newLongLog begins a run with the check that no two passages of one key meet a condition.
func newLongLog(t *testing.T, condition Term) *longLog {
	onlySuspicion(t, &Suspicion{Name: "log", Never: true, Stages: []Stage{
		{Place: PlaceRequest, Keep: []Term{valueTerm(TypeUint64, 0), indexAfter}},
		{Place: PlaceRequest, Parts: []Part{{Term: sameKey}, {Term: condition}}, Unless: []Stage{{Place: PlaceCrash}}},
	}})
	observed(t, func() {})
	return new(longLog)
}

// violates passes the place, and reports whether that violates the check.
func (l *longLog) violates(key, index uint64) bool {
	l.moment++
	return Run{}.Match(&Passage{Place: PlaceRequest, Moment: l.moment, Values: [MaxValues]uint64{key, index}}, nil) != nil
}

func TestChecksFollowALongLog(t *testing.T) {
	const long = 3 * MaxAttempts
	rising, falling := func(i uint64) uint64 { return 10 + i }, func(i uint64) uint64 { return 10 + long - i }
	beforeLess1 := Term{Op: TermSub, Type: TypeUint64, Args: []Term{indexBefore, {Op: TermConst, Type: TypeUint64, N: 1}}}
	for name, test := range map[string]struct {
		condition Term
		keys      uint64
		index     func(uint64) uint64
	}{
		"never goes back":       {boolTerm(TermLess, indexAfter, indexBefore), 1, rising},
		"always rises":          {boolTerm(TermNot, boolTerm(TermLess, indexBefore, indexAfter)), 3, rising},
		"never goes far back":   {boolTerm(TermLess, indexAfter, beforeLess1), 1, rising},
		"never rises":           {boolTerm(TermAtMost, indexBefore, indexAfter), 1, falling},
		"many keys":             {boolTerm(TermAtMost, indexAfter, indexBefore), long / 2, rising},
		"nothing applied twice": {boolTerm(TermEqual, indexAfter, indexBefore), 1, rising},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLongLog(t, test.condition)
			for i := range uint64(long) {
				if l.violates(i%test.keys, test.index(i)) {
					t.Fatalf("entry %d violates the check", i)
				}
			}
			saved := matcher.save(nil)
			matcher.clear()
			matcher.load(saved)
			old := long - 1 - 3*min(test.keys, 3) // its key has had later entries, or it is late in the log
			if !l.violates(old%test.keys, test.index(old)) {
				t.Errorf("a repetition of entry %d does not violate the check", old)
			}
			l.moment++
			Run{}.Match(&Passage{Place: PlaceCrash, Moment: l.moment}, nil)
			if l.violates(old%test.keys, test.index(old)) {
				t.Error("an attempt has outlasted the stage with !")
			}
			if why := (Run{}).Unchecked(); why != "" {
				t.Errorf("the run is not decided: %s", why)
			}
		})
	}
}

func TestRunWithADroppedAttemptIsNotDecided(t *testing.T) {
	sum := Term{Op: TermAdd, Type: TypeUint64, Args: []Term{indexBefore, indexAfter}}
	l := newLongLog(t, boolTerm(TermEqual, sum, Term{Op: TermConst, Type: TypeUint64}))
	for i := range uint64(2 * MaxAttempts) {
		l.violates(0, 1+i)
	}
	if why := (Run{}).Unchecked(); why != "" {
		t.Fatalf("all attempts have room, and the run is not decided: %s", why)
	}
	l.violates(0, 1<<20)
	if why := (Run{}).Unchecked(); !strings.HasPrefix(why, "seq log: too many attempts wait for stage 2") {
		t.Errorf("got the reason %q", why)
	}
	if Begin(1); (Run{}).Unchecked() != "" {
		t.Error("the next run is not decided either")
	}
}
