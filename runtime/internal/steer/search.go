package steer

import (
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Search is the steered search of one worker.
type Search struct {
	Config
	*archive
	cluster Cluster
	rows    []row
	sites   *siteTable
	shares  shares
	bursts  [numArms]burst
	keys    int // of prefixes

	tally     operation.Tally
	sequences sequences
	covered   []bool // the edges that a run has reached
	yields    yields
	setUp     time.Duration // about when the set-up is done in a run without faults
	overhead  float64       // the usual cost of a boot and a recovery

	finds  []Find
	stored int
	kind   string // of the latest run
	stats  wire.Steering
}

// A Find is a prefix that belongs in the corpus.
type Find struct {
	State    string
	Scenario *scenario.Scenario
}

// A burst is some runs from one prefix. They repay the cost of replaying it. The zero value is none.
type burst struct {
	cell   *cell
	prefix *prefix
	debt   float64
}

const (
	// maxStored bounds the prefixes that a search adds to the corpus.
	maxStored = 4096

	// One run of the sweep in freshOneIn begins with a new cluster. These bring other settings,
	// and short prefixes.
	freshOneIn = 4

	// The sweep considers the best record of a topic in one run of recordOneIn, or each record
	// would take it from the other states.
	recordOneIn = 4

	// One run of a chain in recoverOneIn plays the recovery, which costs more than all else in it.
	recoverOneIn = 8

	// A burst lasts until it has spent burstFactor times the cost of replaying its prefix.
	burstFactor = 2

	// freshInjections is the budget of a run from a new cluster: its cost usually ends it first.
	freshInjections = 24
)

// The numbers of injections that a run from a prefix draws from. Few show what one fault does at its
// state, and many share a recovery. A chain looks for a single next step.
var (
	sweepInjections = []int{1, 3, 8, 16}
	chainInjections = []int{1, 1, 1, 1, 1, 1, 2, 3}
)

func oneOf(r *mutate.RNG, list []int) int { return list[r.Intn(len(list))] }

// New returns a search of a cluster.
func New(cluster Cluster, c Config) *Search {
	s := &Search{Config: c, archive: newArchive(c.Topics), cluster: cluster, rows: rowsFor(c.Spec), sites: newSiteTable(&c)}
	if s.shares = (shares{opening: openingRuns, split: splitOf(&c)}); c.AtOnce {
		s.shares.opening = leastRuns
	}
	s.tally.Favor = func(name string) float64 { return s.yields.favor(feature{name: name}) }
	s.shares.noteWorkload(c.Spec)
	return s
}

// Due reports whether the next run is to be steered, and not random.
func (s *Search) Due() bool { return s.shares.next() != armRandom }

// Ran notes the cost of a random run.
func (s *Search) Ran(cost float64) { s.shares.charge(armRandom, armRandom, cost, false) }

// Run makes a steered run. It returns the scenario that makes the same run, as far as it went,
// and the prefixes that are worth keeping.
func (s *Search) Run() (*scenario.Scenario, []Find, error) {
	s.runs++
	s.finds = nil
	due := s.shares.next()
	r := s.plan(due)
	if err := r.execute(); err != nil {
		return nil, nil, err
	}
	s.kind = r.kindName()
	s.learnFeatures(r)
	s.shares.charge(due, r.arm, r.cost, r.found)
	s.Outages.Ran(r.cost, r.outage.lasts)
	if s.chooseSites(); r.preempts && r.arm == armScatter {
		s.sites.cost += r.cost
	}
	// Large crosses always have another rare bin. That earns chains more only if it was asked for.
	if r.arm == armChain && r.found && (r.raises != nil || s.Goal) {
		s.shares.chainFound()
	}
	if r.start != nil {
		s.bursts[r.arm] = s.bursts[r.arm].after(r)
	}
	if r.account != nil {
		r.account.charge(r.cost, r.found)
	}
	if r.raises != nil {
		r.raises.stalled()
	}
	return r.s, s.finds, nil
}

// OutageKind is the kind of a run with a long outage, whichever arm has made it.
const OutageKind = "outages"

// Kind returns the kind of the latest steered run, for the account of the search.
func (s *Search) Kind() string { return s.kind }

func (r *run) kindName() string {
	switch {
	case r.outage.lasts > 0:
		return OutageKind
	case r.preempts || r.sweeps:
		return "sites"
	}
	return armNames[r.arm]
}

// after returns what is left of a burst after a run from a state. That begins a new one if it has
// taken another prefix. Only the first replay is a debt. Without a snapshot each later run replays the
// prefix again, and that counts as spent, or the burst would never end.
func (b burst) after(r *run) burst {
	spent := r.cost
	if b.prefix != r.from {
		b, spent = burst{cell: r.start, prefix: r.from, debt: burstFactor * r.replayed}, r.cost-r.replayed
	}
	if b.debt -= spent; b.debt <= 0 || r.found || r.start.nextPrefix() == nil {
		return burst{}
	}
	return b
}

// plan chooses where the next run of an arm begins, and how long it is.
func (s *Search) plan(due arm) *run {
	r := &run{Search: s, arm: due}
	if due == armCalls {
		s.planCalls(r)
		return r
	}
	if due == armChain && !s.planChain(r) {
		r.arm = armSweep
	}
	if r.arm == armChain {
		return r
	}
	r.left, r.recovers = freshInjections, true
	if r.arm == armSweep && s.runs >= rareOneIn && s.RNG.Intn(freshOneIn) > 0 {
		s.resume(r, s.leastLoaded)
	}
	if r.start != nil {
		r.left = oneOf(s.RNG, sweepInjections)
	} else if workloadOf(s.Spec).makesObjects {
		s.planSequence(r)
	}
	if r.arm == armScatter {
		s.planPreempting(r)
	}
	return r
}

// resume lets a run continue its arm's burst, or begin one at the chosen state.
func (s *Search) resume(r *run, choose func() *cell) {
	if b := s.bursts[r.arm]; b.cell != nil && b.cell.has(b.prefix) {
		r.start, r.from = b.cell, b.prefix
	} else if r.start = choose(); r.start != nil {
		r.from = r.start.nextPrefix()
	}
}

func (c *cell) has(p *prefix) bool {
	for _, own := range c.prefixes {
		if own == p {
			return true
		}
	}
	return false
}

// leastLoaded returns the state at which the sweep goes on, or nil. Of a ranked topic only the
// best record is one.
func (s *Search) leastLoaded() (least *cell) {
	try := func(c *cell) {
		if c.nextPrefix() != nil && (least == nil || c.load() < least.load()) {
			least = c
		}
	}
	for _, c := range s.cells {
		try(c)
	}
	for _, t := range s.topics {
		if t.Ranked && !t.levels.endless() && s.RNG.Intn(recordOneIn) == 0 {
			try(t.levels.top())
		}
	}
	return least
}

// planChain plans a short run from the ranked topic or rare state whose turn it is. It reports
// false if there is none.
func (s *Search) planChain(r *run) bool {
	s.resume(r, func() *cell {
		l, c := s.nextChain()
		if l != nil && len(l.pending) > 0 {
			r.raises, r.from = l, l.nextPending()
			return nil
		}
		if l != nil {
			return l.pick(s.RNG, len(s.rows))
		}
		return c
	})
	switch {
	case r.from == nil:
		return false
	case r.start != nil:
		r.raises, r.account = r.start.topic.levels, &r.start.account
	}
	if r.raises != nil {
		r.account = &r.raises.account
	}
	r.left, r.recovers = oneOf(s.RNG, chainInjections), s.RNG.Intn(recoverOneIn) == 0
	return true
}

// nextChain returns the levels of a topic or a rare state, or neither.
func (s *Search) nextChain() (l *levels, c *cell) {
	least := 0.0
	first := func(turn float64) bool {
		if (l != nil || c != nil) && turn >= least {
			return false
		}
		least = turn
		return true
	}
	for _, t := range s.topics {
		if t.Ranked && t.levels.ready() && first(t.levels.turn(levelsWeight*t.Weight)) {
			l = t.levels
		}
	}
	overspent := s.overspent()
	for _, rare := range s.cells {
		if s.rare(rare) && (rare.topic.Written || !overspent) && rare.nextPrefix() != nil && first(rare.turn(rare.weight())) {
			l, c = nil, rare
		}
	}
	return l, c
}

// offer gives a cell a prefix if it has room, and reports whether it had.
func (s *Search) offer(c *cell, p *prefix) bool {
	i := c.room()
	if i < 0 {
		return false
	}
	if old := c.add(i, p); old != nil {
		s.cluster.Drop(old.key)
	}
	return true
}

// store adds a proven prefix to the corpus, from which other workers and later campaigns adopt it.
func (s *Search) store(c *cell, p *prefix) {
	if p.stored || c.stored >= maxPrefixes || s.stored >= maxStored {
		return
	}
	p.stored = true
	c.stored++
	s.stored++
	s.finds = append(s.finds, Find{State: c.trigger().String(), Scenario: p.Scenario})
}

// Adopt takes a prefix or a sequence from the corpus, without playing it. It reports false for a scenario that is
// no prefix, nor a sequence. One that no longer applies is ignored.
func (s *Search) Adopt(from *scenario.Scenario) bool {
	if isSequence(from) { // its calls are checked where they are repeated
		s.sequences.adopt(from)
		return true
	}
	n := len(from.Steps) - 1
	if !from.Watch || n < 0 || from.Steps[n].When == nil || from.Steps[n].Verb != scenario.Wait {
		return false
	}
	when := from.Steps[n].When
	t := s.named[when.Name]
	switch when.Kind {
	case scenario.Syscall:
		if t = s.named[callName(when.Name)]; when.Value != "" {
			t = s.named[CallersName(when.Name)]
		}
	case scenario.Func:
		t = s.topicAt(when.State)
	}
	if t == nil || s.Blind || !s.canContinue(from) {
		return true
	}
	value := when.Value
	if t.Site != nil {
		value = ""
	}
	p := s.newPrefix(from, n, onClients(t.trigger(value), isOnClients(when)), nil, 0)
	p.unplayed, p.stored = true, true
	if t.Ranked {
		t.levels.adopt(p)
	} else if c, _ := s.cell(t, value, isOnClients(when)); c != nil && s.offer(c, p) {
		c.stored++
	}
	return true
}

// canContinue reports whether a stored prefix is one of this cluster, and has room for more steps.
func (s *Search) canContinue(p *scenario.Scenario) bool {
	if len(p.Steps) >= maxSteps || !s.cluster.Applies(p) {
		return false
	}
	c, err := s.Spec, error(nil)
	if len(c.Settings) > 0 {
		c, err = s.Variant(schedule.SettingsIn(p.Set))
	}
	if err != nil || strings.Join(p.Machines, " ") != strings.Join(c.Machines, " ") {
		return false
	}
	for _, setting := range c.Settings {
		if schedule.SettingsIn(p.Set)(setting) != setting.Value { // -set has fixed another value, or it is an option
			return false
		}
	}
	return true
}

// Describe adds the state of the search to a report.
func (s *Search) Describe(r *wire.Stats) *wire.Steering {
	all := s.stats
	all.Runs, all.Operations, all.Settings = uint64(s.runs), s.tally.Describe(), s.yields.describe()
	s.sites.describe(&all)
	for _, t := range s.topics {
		topic := wire.Topic{Name: t.title(), States: t.states, Struck: t.injected, Strikes: t.injections, Led: t.led}
		if t.Site != nil {
			if topic.Name = t.trigger("").String(); t.injections == 0 && mayBeSymptom(t.Site.Kind) { // nobody has asked for it
				continue
			}
		}
		if t.Callers != "" && t.states == 0 { // the program need not make every call
			continue
		}
		if t.Call { // only an injection shows that it has come
			topic.States = t.injected
		}
		if l := t.levels; l != nil {
			topic.Best, topic.Rank, topic.Retired = l.best, l.rank, l.retired
			if top := l.top(); top.rank == l.rank && len(top.prefixes) > 0 {
				topic.Steps = len(top.prefixes[0].Steps)
			}
		}
		all.States, all.Struck, all.Strikes = all.States+topic.States, all.Struck+t.injected, all.Strikes+t.injections
		all.Topics = append(all.Topics, topic)
	}
	r.Steering, r.Arms, r.Cells = &all, s.shares.describe(), all.States
	return &all
}
