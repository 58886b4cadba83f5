package steer

import (
	"strconv"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const modelGaps = 4

// preempted makes runs of a model with sites, of which the first few are gaps. It returns the search,
// and the steps at sites, each with the one after it.
func preempted(t *testing.T, faults fault.Class) (s *Search, steps [][2]scenario.Step) {
	m := newLock(100, true)
	m.sites = modelSites
	c := searchOf(m, 1, false).Config
	c.Faults = faults
	for i := 0; i < m.sites; i++ {
		site := ijon.Site{Func: "m.f", After: "f(" + strconv.Itoa(i) + ")"}
		if i < modelGaps {
			site.Kind = ijon.SiteGap
		}
		c.Sites = append(c.Sites, site)
	}
	s = New(m, c)
	for runs := 0; runs < 300; runs++ {
		if !s.Due() {
			s.Ran(50000)
			continue
		}
		played, _, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := scenario.Parse(played.Format()); err != nil {
			t.Fatalf("%v in\n%s", err, played.Format())
		}
		for i, step := range played.Steps[:len(played.Steps)-1] {
			if step.When != nil && step.When.Kind == scenario.Func {
				steps = append(steps, [2]scenario.Step{step, played.Steps[i+1]})
			}
		}
	}
	return s, steps
}

// The gaps are one in 50 of the sites. Over 20 seeds they had 0.13 to 0.24 of the tries.
func TestPreemptions(t *testing.T) {
	s, steps := preempted(t, three().Faults)
	cost := s.shares.cost
	if got := s.sites.cost / (cost[armScatter] + cost[armSweep] + cost[armChain]); got < 0.12 || got > 0.2 {
		t.Errorf("runs that preempt have %.2f of the steered cost", got)
	}
	atGaps := 0
	for _, site := range s.sites.sites[:modelGaps] {
		atGaps += site.cell.injections
	}
	if tried := s.sites.tried.injected; atGaps < len(steps)/12 || tried < modelSites/3 {
		t.Errorf("of %d tries at %d sites, %d are at the gaps", len(steps), tried, atGaps)
	}
	long, stopped := 0, 0
	for _, pair := range steps {
		delay, next := pair[0], pair[1]
		if delay.Verb == scenario.Delay && delay.By > 100*time.Millisecond {
			long++
		}
		if delay.Verb == scenario.Delay && next.Verb == scenario.Stop && next.Target.Kind == scenario.It && next.When == nil && next.At < delay.By {
			stopped++
		}
	}
	if long < 10 || stopped < 10 {
		t.Errorf("of %d tries, %d are long delays, and in %d the machine is stopped during a delay", len(steps), long, stopped)
	}
}

func TestWithoutPausesPreemptionsAreShort(t *testing.T) {
	_, steps := preempted(t, fault.Cut)
	for _, pair := range steps {
		if s := pair[0]; s.Verb == scenario.Delay && s.By > time.Millisecond || s.Verb == scenario.Stop || s.Verb == scenario.Pause {
			t.Fatalf("a cluster that allows only partitions gets: %v", s)
		}
	}
	if len(steps) < 100 {
		t.Errorf("%d tries at sites", len(steps))
	}
}

func TestSitesOfAnAction(t *testing.T) {
	const always, ofCall = 0, 1
	s, call := searchWithSites(make([]ijon.Site, 2), 0), cause{scenario.Do, "compact"}
	for i := 0; i < 20; i++ {
		s.NoteSites([]uint8{always: 1, ofCall: 0})
	}
	fresh := s.sites.note([]uint8{always: 1, ofCall: 1}, call)
	if got := s.sites.reached[call].pools[statements]; fresh != 1 || len(got) != 1 || got[0] != ofCall {
		t.Errorf("%d sites are new, and the call reaches %v", fresh, got)
	}
}

func wanting(site int32) *Monitor {
	w, l := &Wants{On: true, numSites: 1}, new(Monitor)
	w.sites[0] = site
	l.Want(w)
	return l
}

// The trigger of a replay comes at the first visit on the clients' machine, whichever goroutine makes it.
func TestOwnCodeOfTheHarnessClaimsNoStep(t *testing.T) {
	own, library := func() bool { return false }, func() bool { return true }
	l, trigger := wanting(7), abi.Trigger{Machines: 6}
	l.SeeSite(&trigger, true, 7, Moment{Clients: true}, own)
	if l.SeeSite(&trigger, true, 7, Moment{Clients: true}, library); trigger.Name != 0 {
		t.Error("a visit by or after the harness's own code has claimed the step")
	}
	if l.SeeSite(&trigger, true, 7, Moment{}, own); trigger != (abi.Trigger{Machines: 6, Name: SiteKey(7)}) {
		t.Errorf("after a visit on a server the trigger is %+v", trigger)
	}
	if wanting(7).SeeSite(&trigger, true, 7, Moment{Clients: true}, library); trigger != (abi.Trigger{Machines: 1, Name: SiteKey(7)}) {
		t.Errorf("after a visit by a library the trigger is %+v", trigger)
	}
}

func TestSeeSiteDoesNotAllocate(t *testing.T) {
	l, trigger := wanting(ijon.MaxSites-1), new(abi.Trigger)
	if n := testing.AllocsPerRun(10, func() {
		l.SeeSite(trigger, true, 1, Moment{}, nil)
		l.SeeSite(trigger, true, ijon.MaxSites-1, Moment{}, nil)
	}); n != 0 || trigger.Name != SiteKey(ijon.MaxSites-1) {
		t.Errorf("%v allocations, trigger %+v", n, trigger)
	}
}

func BenchmarkSeeSite(b *testing.B) {
	l, trigger := wanting(1), new(abi.Trigger)
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		l.SeeSite(trigger, true, 4711, Moment{}, nil)
	}
}
