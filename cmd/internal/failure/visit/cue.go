package visit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cue lists the places that a run has visited since one of its steps began to wait. Each of them is a possible
// trigger for that step.
type Cue struct {
	log     *Log
	step    scenario.Step
	index   int                     // of the step in its scenario
	visits  []wire.Record           // of annotations and system calls
	sites   []scenario.State        // places between statements, in the order of their first visits
	later   []scenario.State        // the sites that were first visited well after the step was due
	reached map[scenario.State]bool // the sites as a set
}

// CueOf returns the cue of step i. The run p must have recorded its visits, and followed s up to that step.
func CueOf(s *scenario.Scenario, i int, p *wire.Played) Cue {
	c := Cue{log: NewLog(p), step: s.Steps[i], index: i, reached: map[scenario.State]bool{}}
	waitBegan := c.log.Armed(i)
	for _, r := range c.log.Visits {
		if r.At > waitBegan && c.isOnAwaitedMachine(r) {
			c.visits = append(c.visits, r)
		}
	}
	// A run with many steps does not record a site again after each step. So an earlier visit has to count too.
	lacksLaterVisits := len(s.Steps) >= wire.CensusSteps
	for _, r := range c.log.sites {
		mayFollowStep := r.Step >= i || lacksLaterVisits
		if r.Kind == wire.Reached && mayFollowStep && c.isOnAwaitedMachine(r) {
			c.addSite(r)
		}
	}
	return c
}

// isOnAwaitedMachine reports whether a visit is on a machine that the trigger names. If it names no machine, any
// server counts.
func (c Cue) isOnAwaitedMachine(r wire.Record) bool {
	if t := c.step.When; t != nil && t.On.Kind == scenario.Named {
		return slices.Contains(t.On.Names, r.Machine)
	}
	return r.Machine != scenario.Clients
}

// addSite adds the site of a visit, unless c has it already.
func (c *Cue) addSite(r wire.Record) {
	const sameVisit = 50 * time.Millisecond // the code at a trigger may go on for a few disk calls
	site := scenario.State{Kind: scenario.Func, Name: r.Name, Value: r.Text}
	if c.reached[site] {
		return
	}
	c.reached[site] = true
	c.sites = append(c.sites, site)
	actedAt, acted := c.log.Acted[c.index]
	if acted && r.At > actedAt+sameVisit {
		c.later = append(c.later, site)
	}
}

func hasCallers(r wire.Record) bool { return r.Kind == wire.Called && r.Text != "" }

// firstVisits returns the first of the selected records for each state and value, on any machine.
func firstVisits(records []wire.Record, selects func(wire.Record) bool) (first []wire.Record) {
	seen := map[place]bool{}
	for _, r := range records {
		p := place{name: r.Name, value: r.Text}
		if selects(r) && !seen[p] {
			seen[p] = true
			first = append(first, r)
		}
	}
	return first
}

// Calls returns the first disk call with each list of callers.
func (c Cue) Calls() []wire.Record { return firstVisits(c.visits, hasCallers) }

// States returns the first visit of each annotation with each value.
func (c Cue) States() []wire.Record {
	return firstVisits(c.visits, func(r wire.Record) bool { return r.Kind != wire.Called })
}

// Reaches reports whether the run has visited a state of the kind Func.
func (c Cue) Reaches(s scenario.State) bool { return c.reached[s] }

// LaterSites returns the states of the kind Func that the run has visited only well after the step was due.
func (c Cue) LaterSites() []scenario.State { return c.later }

// TriggerAt returns the trigger with which the step acts at a disk call.
func (c Cue) TriggerAt(call wire.Record) *scenario.Trigger {
	on := c.step.Target
	if c.step.When != nil {
		on = c.step.When.On
	}
	return c.log.triggerAtCall(call, c.index, on)
}

// Around returns up to n triggers next to the place at which the step was due, the nearest first. The step must
// have done nothing in the run, or what follows its place would be missing.
func (c Cue) Around(n int) (triggers []*scenario.Trigger) {
	if t := c.step.When; t != nil && t.Kind == scenario.Func {
		for _, state := range c.sitesAround(t.State) {
			triggers = append(triggers, &scenario.Trigger{State: state, On: t.On, Nth: t.Nth})
		}
		return ordered.Head(triggers, n)
	}
	calls := c.callsAround()
	for _, call := range ordered.Head(calls, n) {
		triggers = append(triggers, c.TriggerAt(call))
	}
	return triggers
}

// sitesAround returns the sites other than own, the nearest first. Sites of the same function precede all others.
func (c Cue) sitesAround(own scenario.State) []scenario.State {
	at := slices.IndexFunc(c.sites, func(s scenario.State) bool {
		text, _ := scenario.SplitStatement(s.Value)
		return s.Name == own.Name && (s.Value == own.Value || text == own.Value)
	})
	if at < 0 {
		return nil
	}
	others := outward(c.sites, at)[1:]
	return preferring(others, func(s scenario.State) bool { return s.Name == own.Name })
}

// callsAround returns the distinct disk calls of the step's machine, the nearest in time first. Calls that match the
// trigger go to the front, because a new call may have shifted its count. Other calls with its callers come next.
func (c Cue) callsAround() []wire.Record {
	actedAt, acted := c.log.Acted[c.index]
	victim := c.log.Victim(c.step, actedAt)
	calls := slices.DeleteFunc(slices.Clone(c.visits), func(r wire.Record) bool {
		isElsewhere := victim != "" && r.Machine != victim
		return !hasCallers(r) || isElsewhere
	})
	if !acted || len(calls) == 0 {
		return nil
	}
	at := 0 // the last call before the step, which needs a short time to react to its trigger
	for i, r := range calls {
		if r.At <= actedAt-Reaction/2 {
			at = i
		}
	}
	calls = firstVisits(outward(calls, at), hasCallers)
	if !ByCallers(c.step) {
		return calls
	}
	t := c.step.When
	if c.step.Delay == 0 && matchesCall(t.Name, t.Value, calls[0]) {
		calls = calls[1:] // the step is there already
	}
	calls = preferring(calls, func(r wire.Record) bool { return scenario.MatchCallers(t.Value, r.Text) })
	return preferring(calls, func(r wire.Record) bool { return matchesCall(t.Name, t.Value, r) })
}

// outward returns the elements in the order at, at+1, at-1, at+2 and so on.
func outward[E any](all []E, at int) (result []E) {
	for d := range len(all) {
		if at-d >= 0 {
			result = append(result, all[at-d])
		}
		if at+d+1 < len(all) {
			result = append(result, all[at+d+1])
		}
	}
	return result
}

// preferring returns the selected elements, and then the others.
func preferring[E any](all []E, selects func(E) bool) []E {
	first := ordered.Filter(all, selects)
	return append(first, slices.DeleteFunc(all, selects)...)
}
