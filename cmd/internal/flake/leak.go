package flake

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// leaked says which goroutines a test has left behind, by who has started them. They are
// at the end of the log, after a line of ijongo.
func (b *Binary) leaked(log string) Failure {
	times := make(map[Frame]int)
	for _, g := range crash.Stacks(log[strings.LastIndex(log, "\nijongo: ")+1:]) {
		times[b.starter(frames(g))]++
	}
	var list []string
	pos := ""
	for f, n := range times {
		list = append(list, fmt.Sprintf("%d of %s", n, f))
		if pos == "" || path.Base(f.Pos) < path.Base(pos) {
			pos = f.Pos
		}
	}
	slices.Sort(list)
	return failureAt(Leak, pos, "goroutines still running: "+strings.Join(list, ", "))
}

// starter is the call that has started a goroutine, the last one of its stack. If that is
// in the standard library, as with sync.WaitGroup.Go, it is the outermost that is not.
func (b *Binary) starter(stack []Frame) Frame {
	if len(stack) == 0 {
		return Frame{}
	}
	slices.Reverse(stack)
	return cmp.Or(b.own(stack), stack[0])
}

// timerPatience is the default timeout of go test. A package's later tests may take so long.
const timerPatience = 10 * time.Minute

// outlived returns how a timer fails that the test has left, or nil. The test has run before.
func (t *Test) outlived(ctx context.Context) (*Flake, error) {
	if t.members != nil || t.calm.Outcome != Pass || !t.calm.timers {
		return nil, nil
	}
	w := t.calm.World
	w.Timers = timerPatience
	r, err := t.run(ctx, w)
	if err != nil || !r.Failed() || r.Outcome == Killed || r.Outcome == Leak {
		return nil, err
	}
	later := r.Simulated - t.calm.Simulated
	if w.Leaks {
		later += leakPatience
	}
	f := t.flake(Flaky, r)
	f.Failed, f.Runs = 1, 1
	f.Conditions = []Condition{{"timer", fmt.Sprintf("a timer outlives the test, and fires while the process lives on for %v", later.Round(time.Second))}}
	return f, nil
}
