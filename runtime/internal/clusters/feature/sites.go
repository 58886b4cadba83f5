//go:build go1.27

package feature

import (
	"encoding/binary"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A siteTable has a feature for each site that a run has visited.
type siteTable struct {
	bySite   []*Feature
	pools    [numPools]pool
	gaps     []int32        // those that the build knows, visited or not, and those that runs have shown
	gapsIn   map[string]int // how many the build knows in each function
	numbered map[scenario.State]int

	// The sites that are states belong to one of these topics.
	guesses, symptoms, aimed Topic
}

// A pool is the sites of some kinds. Each pool has its share of the delays, however many sites it has.
type pool struct {
	sites []*Feature
	share float64 // 0 while it has no site
}

const (
	locks = iota
	signals
	statements
	numPools
)

var (
	poolOf = [...]int{
		probe.SiteGap: locks, probe.SiteLock: locks, probe.SiteChannel: signals, probe.SiteAtomic: signals,
		probe.SiteStatement: statements, probe.SiteError: statements, probe.SiteLog: statements,
	}
	poolShares = [numPools]float64{locks: 2, signals: 1, statements: 1}
)

// SiteVisits are the visits of all sites between two pauses, by the number of the site.
type SiteVisits struct {
	Counts []uint8

	// Details returns the request that has visited a site, as in monitor.Moment. It reports whether a
	// server has visited it, and whether that was just before a second lock.
	Details func(site int) (request int, onServer, gap bool)
}

func (t *Table) initSites() {
	t.bySite = make([]*Feature, len(t.Sites))
	t.gapsIn = map[string]int{}
	t.guesses, t.symptoms, t.aimed = Topic{Weight: 1}, Topic{Weight: 1}, Topic{Weight: 1, Written: true}
	for i := range t.Sites {
		if t.Sites[i].Kind == probe.SiteGap {
			t.gaps = append(t.gaps, int32(i))
			t.gapsIn[t.Sites[i].Func]++
		}
	}
}

func (f *Feature) isSite() bool { return f.Trigger != nil && f.Trigger.Kind == scenario.Func }

// topicAt returns the topic of a site that is a state, or nil.
func (t *Table) topicAt(site int) *Topic {
	switch s := &t.Sites[site]; {
	case t.Aimed[s.Func]:
		return &t.aimed
	case site < t.Guesses:
		return &t.guesses
	case t.Symptoms && (s.Kind == probe.SiteLog || s.Kind == probe.SiteError):
		return &t.symptoms
	}
	return nil
}

// site returns the feature of a site.
func (t *Table) site(site int) *Feature {
	if f := t.bySite[site]; f != nil {
		return f
	}
	f := &Feature{Kind: Plain, Topic: t.topicAt(site), Trigger: t.siteTrigger(site, false), id: site, gapsBeside: t.gapsIn[t.Sites[site].Func]}
	if f.Topic != nil {
		f.Kind = f.Topic.kind()
		f.Topic.states++
	} else if t.Sites[site].Kind == probe.SiteGap && t.Code {
		f.Kind = Gap
	}
	p := poolOf[t.Sites[site].Kind]
	t.pools[p] = pool{append(t.pools[p].sites, f), poolShares[p]}
	t.bySite[site] = t.add(f)
	return f
}

// IsPlainSite reports whether a trigger waits for a site that is neither a gap nor a state. The trigger may be nil.
func (t *Table) IsPlainSite(trigger *scenario.Trigger) bool {
	site, known := t.siteOf(trigger)
	if !known {
		return false
	}
	if f := t.bySite[site]; f != nil {
		return f.Kind == Plain
	}
	return t.topicAt(site) == nil && t.Sites[site].Kind != probe.SiteGap
}

func (t *Table) siteTrigger(site int, clients bool) *scenario.Trigger {
	s := &t.Sites[site]
	trigger := &scenario.Trigger{Kind: scenario.Func, Name: s.Func, Value: s.After, Nth: 1}
	if clients {
		trigger.On = scenario.Machines(scenario.Clients)
	}
	return trigger
}

// NoteSites notes the sites that the run has visited since its last pause, up to a point. It calls credit
// for each site that is new and that a request has visited.
func (t *Table) NoteSites(v SiteVisits, at Point, credit func(request int, site *Feature)) {
	const word = 8
	led := false // a new site is a feature already
	for i := 0; i < len(v.Counts); i++ {
		if i%word == 0 && i+word <= len(v.Counts) && binary.LittleEndian.Uint64(v.Counts[i:]) == 0 {
			i += word - 1
			continue
		}
		if v.Counts[i] == 0 {
			continue
		}
		fresh := t.bySite[i] == nil
		f := t.site(i)
		request, onServer, gap := v.Details(i)
		if fresh && !onServer {
			f.Trigger = t.siteTrigger(i, true)
		}
		if at.Quiet && f.Topic == &t.symptoms { // it is no symptom of a fault
			t.remove(f)
			f.Topic = nil
			t.symptoms.states--
		}
		if fresh && request != 0 {
			credit(request, f)
		}
		if gap && t.Code && f.Topic == nil && f.Kind != Gap && len(t.kinds[Gap]) < maxKind {
			t.reclassify(f, Gap)
			t.gaps = append(t.gaps, int32(i))
		} else if fresh && t.Code && f.Kind == Plain && onServer && !led {
			t.reclassify(f, Code)
		}
		led = led || fresh && f.Kind != Plain
		// The counts do not say during which step of a prefix, or in which part of the recovery, a site was visited.
		t.reach(f, at, f.Kind != Code && !at.Prefix && !at.Over && onServer != IsOnClients(f.Trigger))
	}
}

func (t *Table) reclassify(f *Feature, k Kind) {
	t.remove(f)
	f.Kind = k
	t.add(f)
}

// siteOf returns the number of the site that a trigger waits for, and reports whether the program has it.
// The trigger may be nil.
func (t *Table) siteOf(trigger *scenario.Trigger) (site int, ok bool) {
	if trigger == nil || trigger.Kind != scenario.Func {
		return 0, false
	}
	if t.numbered == nil {
		t.numbered = make(map[scenario.State]int, len(t.Sites))
		for i, s := range t.Sites {
			t.numbered[scenario.State{Name: s.Func, Value: s.After}] = i
		}
	}
	site, ok = t.numbered[scenario.State{Name: trigger.Name, Value: trigger.Value}]
	return site, ok
}

// describeSites lists the sites that are states and have had an injection. The others count as preempted.
func (t *Table) describeSites(s *wire.Steering) {
	for _, pool := range t.pools {
		s.Sites += len(pool.sites)
		for _, f := range pool.sites {
			switch {
			case f.Injections == 0:
			case f.Topic != nil:
				addTopic(s, wire.Topic{Name: f.Trigger.State.String(), States: 1, Struck: 1, Strikes: uint64(f.Injections)})
			default:
				s.Preempted, s.Preemptions = s.Preempted+1, s.Preemptions+uint64(f.Injections)
			}
		}
	}
}
