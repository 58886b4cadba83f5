package visit

import (
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Reaction is the time from a trigger to the action of a step without a delay. In that time the machine tells
// the harness of the state, and the harness tells the machines what to do.
const Reaction = 220 * time.Microsecond

// A Log is the states that one run has visited, and when its steps acted.
type Log struct {
	Machines []string
	Visits   []wire.Record // in order of time
	capped   map[place]time.Duration
	Acted    map[int]time.Duration
	idle     map[int]bool  // the steps that have had no effect
	injected map[int][]int // the visits at which each window has injected its fault

	cuts       [][]wire.Record // see powerCuts
	finalCalls []wire.Record   // the last disk call of a machine before each step, and before each end of its process
	sites      []wire.Record   // the first visits of sites, and the last ones of each process
	Astray     bool            // recording has changed the run, so that it has not failed
}

// A place is a state on a machine.
type place struct {
	bareCall             bool // the state is a system call without its callers
	machine, name, value string
}

func placeOf(r wire.Record) place {
	return place{r.Kind == wire.Called && r.Text == "", r.Machine, r.Name, r.Text}
}

// NewLog returns the log of a run that has recorded its visits.
func NewLog(p *wire.Played) *Log {
	l := &Log{Machines: p.Machines, capped: map[place]time.Duration{}, Acted: map[int]time.Duration{}, injected: map[int][]int{}, idle: map[int]bool{}}
	l.cuts = symptom.PowerCuts(p.Records)
	for _, idle := range p.Idle {
		l.idle[idle.Step] = true
	}
	latest := map[string]int{} // 1 + the index of each machine's latest visit, or 0 if none was recorded
	for _, r := range p.Records {
		switch r.Kind {
		case wire.Acted:
			l.Acted[r.Step] = r.At
		case wire.Capped:
			if _, known := l.capped[placeOf(r)]; !known {
				l.capped[placeOf(r)] = r.At
			}
		case wire.Struck:
			visit := latest[r.Machine] - 1
			if visit >= 0 && r.At-l.Visits[visit].At > 50*time.Microsecond {
				visit = -1
			}
			l.injected[r.Step] = append(l.injected[r.Step], visit)
		case wire.LastCall:
			l.finalCalls = append(l.finalCalls, r)
		case wire.Reached, wire.LastSite:
			l.sites = append(l.sites, r)
		case wire.Visited, wire.Changed, wire.Called:
			if strings.Contains(r.Name, revision.Difference) { // no scenario may need the revision
				continue
			}
			l.Visits = append(l.Visits, r)
			latest[r.Machine] = len(l.Visits)
		}
	}
	return l
}

// DidSomething reports whether a step has injected a fault or called an operation in the run.
func (l *Log) DidSomething(i int, s scenario.Step) bool {
	_, acted := l.Acted[i]
	known := len(l.Acted) > 0 // the census has ended in order
	if s.When.Window() && known {
		return len(l.injected[i]) > 0
	}
	return s.Verb != scenario.Wait && !l.idle[i] && (acted || !known)
}

// Armed returns when step i begins to wait.
func (l *Log) Armed(i int) time.Duration {
	if i == 0 {
		return 0
	}
	return l.Acted[i-1]
}

// TriggerFor returns a trigger that fires at the visit r if it starts to count visits at the time since.
func (l *Log) TriggerFor(r wire.Record, since time.Duration, anywhere bool) *scenario.Trigger {
	t := &scenario.Trigger{Name: r.Name, Value: r.Text, Becomes: r.Kind == wire.Changed && r.Text != ""}
	if r.Kind == wire.Called {
		t.Kind = scenario.Syscall
	}
	if !anywhere {
		t.On = scenario.Machines(r.Machine)
	}
	for _, o := range l.Visits {
		if o.At <= since || o.At > r.At || !anywhere && o.Machine != r.Machine {
			continue
		}
		same := o.Name == r.Name && o.Text == r.Text && (o.Kind == wire.Called) == (r.Kind == wire.Called)
		same = same || r.Kind == wire.Called && r.Text != "" && matchesCall(r.Name, r.Text, o)
		if same && (!t.Becomes || o.Kind == wire.Changed) {
			t.Nth++
		}
		if o == r {
			break
		}
	}
	t.Nth = max(t.Nth, 1)
	return t
}
