package flake

import (
	"context"
	"time"
)

// The simulator is blamed after at least leastPlain plain runs. More follow while they are quick.
const (
	leastPlain = 3
	mostPlain  = 20
	plainTime  = 2 * time.Second
)

// always judges a test that has failed with every seed, by what it does in plain go test.
func (t *Test) always(ctx context.Context, failed *Run) (*Flake, error) {
	f := t.flake(Broken, failed)
	f.Needed = nil
	if failed.Outcome == Leak {
		return f, nil // plain go test does not look
	}
	passed, spent := 0, time.Duration(0)
	for passed < leastPlain && f.PlainRuns < 2*leastPlain || passed >= leastPlain && f.PlainRuns < mostPlain && spent < plainTime {
		plain, err := t.Binary.Plain(ctx, t.Name)
		if err != nil {
			return nil, err
		}
		plain.judgeBy(t.usual)
		f.Plain, f.PlainRuns, spent = &plain.Failure, f.PlainRuns+1, spent+plain.Wall
		switch hangs := failed.Outcome == Deadlock || failed.Outcome == Timeout; {
		case plain.Outcome == Killed:
			if !hangs || plain.Pos != failed.Pos {
				f.Kind = Loose // it might have passed
			}
			return f, nil
		case plain.fails(f.Failure):
			return f, nil
		case !plain.Failed():
			passed++
		}
		// Otherwise it fails for another reason, maybe as the machine is busy.
	}
	switch {
	case passed >= leastPlain:
		f.Kind, f.Plain, f.Denied = Limit, &Failure{Outcome: Pass}, denial(failed.Log)
	case passed > 0:
		f.Kind = Loose
	}
	return f, nil
}
