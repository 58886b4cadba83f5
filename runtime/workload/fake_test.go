//go:build go1.27

package workload

import (
	"errors"
	"fmt"
	"math/rand"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A fake is a cluster without the simulator. Its clients run one at a time, in a random
// order, and its requests get lost, late or rejected.
type fake struct {
	*rand.Rand
	bug     string
	clients []func()
	checks  []check
	now     time.Duration
	faulty  bool
	late    []func()        // requests that are still on their way
	waiting []chan struct{} // clients
	parked  chan struct{}
	failure string
	values  []wire.Value // that it is about
	log     strings.Builder

	t        *testing.T
	declared map[string]bool // the names of all checks
}

type check struct {
	name  string
	holds func() error
}

// patient are options with which no real time passes.
var patient = Options{Timeout: time.Hour}

func newFake(t *testing.T, seed int64, bug string) *fake {
	f := &fake{Rand: rand.New(rand.NewSource(seed)), bug: bug, parked: make(chan struct{})}
	printLine, intn = func(a ...any) (int, error) { return fmt.Fprintln(&f.log, a...) }, f.Intn
	sleep = func(d time.Duration) { f.now += d }
	f.t = t
	f.declared = map[string]bool{}
	original := addCheckName
	addCheckName = func(_ *driver, check string) { f.declared[check] = true }
	t.Cleanup(func() { addCheckName = original })
	t.Cleanup(func() { printLine, intn, sleep = fmt.Println, rand.Intn, time.Sleep })
	return f
}

func (f *fake) Machines() []string { return []string{"a", "b", "c"} }
func (f *fake) Now() time.Duration { return f.now }
func (f *fake) Client(do func())   { f.clients = append(f.clients, do) }

func (f *fake) Finally(name string, holds func() error) {
	f.checks = append(f.checks, check{name, holds})
	f.declared[name] = true
}

func (f *fake) Violated(name, format string, args ...any) {
	if !f.declared[name] {
		f.t.Errorf("the workload has not declared its check %q", name)
	}
	if f.failure == "" {
		f.failure, f.values = name+": "+fmt.Sprintf(format, args...), valuesOf(args)
	}
}

// run lets each client take some turns, makes the final checks, and returns the first failure.
func (f *fake) run(turns int) string {
	f.faulty = true
	for _, do := range f.clients {
		go func(do func()) {
			for i := 0; i < turns && f.failure == ""; i++ {
				f.yield()
				do()
			}
			f.parked <- struct{}{}
		}(do)
		<-f.parked
	}
	for len(f.waiting) > 0 {
		i := f.Intn(len(f.waiting))
		next := f.waiting[i]
		f.waiting = append(f.waiting[:i], f.waiting[i+1:]...)
		close(next)
		<-f.parked
	}
	f.faulty = false
	for _, c := range f.checks {
		if err := c.holds(); err != nil {
			f.Violated(c.name, "%v", err)
		}
	}
	return f.failure
}

// yield lets time pass, and other clients run.
func (f *fake) yield() {
	f.now += time.Millisecond
	if len(f.late) > 0 && f.Intn(10) == 0 {
		effect := f.late[0]
		f.late = f.late[1:]
		effect()
	}
	if f.faulty {
		turn := make(chan struct{})
		f.waiting = append(f.waiting, turn)
		f.parked <- struct{}{}
		<-turn
	}
}

var errTimeout = errors.New("timeout")

// request applies an effect atomically, at most once, and perhaps after it has returned.
func (f *fake) request(effect func()) error {
	f.yield()
	defer f.yield()
	switch n := f.Intn(20); {
	case f.bug == "unreachable":
		return errors.New("connection refused")
	case !f.faulty || n > 3:
		effect()
		return nil
	case n == 0:
		if f.bug == "rejects but applies" {
			effect()
		}
		return Rejected(errors.New("not the leader"))
	case n == 1:
		effect()
	case n == 2:
		f.late = append(f.late, effect)
	}
	return errTimeout
}

// reliable is a request that is always answered.
func (f *fake) reliable(effect func()) error {
	f.yield()
	defer f.yield()
	effect()
	return nil
}

// has reports, now and then during the faults, that the store has a bug.
func (f *fake) has(bug string) bool { return f.bug == bug && f.faulty && f.Intn(5) == 0 }
