package steer

import (
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Search is the steered search of one worker.
type Search struct {
	Config
	*atlas
	cluster Cluster
	rows    []row
	shares  shares
	bursts  [numArms]burst
	keys    int // of ways

	finds  []Find
	stored int
	stats  wire.Steering
}

// A Find is a way that belongs in the corpus.
type Find struct {
	State    string
	Scenario *scenario.Scenario
}

// A burst is some trips along one way. They repay the cost of playing it again. The zero value is none.
type burst struct {
	cell *cell
	way  *way
	debt float64
}

const (
	// maxStored bounds the ways that a search adds to the corpus.
	maxStored = 4096

	// One trip of the sweep in freshTrips begins with a new cluster. These bring other settings,
	// and short ways.
	freshTrips = 4
)

// New returns a search of a cluster.
func New(cluster Cluster, c Config) *Search {
	s := &Search{Config: c, atlas: newAtlas(c.Topics), cluster: cluster, rows: rowsFor(c.Spec)}
	if s.shares = (shares{opening: openingRuns, split: splitOf(&c)}); c.AtOnce {
		s.shares.opening = leastRuns
	}
	return s
}

// Due reports whether the next run is to be a trip, and not a random one.
func (s *Search) Due() bool { return s.shares.next() != armRandom }

// Ran notes the cost of a random run.
func (s *Search) Ran(cost float64) { s.shares.charge(armRandom, armRandom, cost, false) }

// Run makes a trip. It returns the scenario that makes the same run, as far as the trip went,
// and the ways that are worth keeping.
func (s *Search) Run() (*scenario.Scenario, []Find, error) {
	s.trips++
	s.finds = nil
	due := s.shares.next()
	t := s.plan(due)
	if err := t.run(); err != nil {
		return nil, nil, err
	}
	s.shares.charge(due, t.arm, t.cost, t.found)
	// Large crosses always have another rare bin. That earns chains more only if it was asked for.
	if t.arm == armChain && t.found && (t.climbs != nil || s.Goal) {
		s.shares.climbed()
	}
	if t.start != nil {
		s.bursts[t.arm] = s.bursts[t.arm].after(t)
	}
	if t.account != nil {
		t.account.charge(t.cost, t.found)
	}
	if t.climbs != nil {
		t.climbs.stalled()
	}
	return t.s, s.finds, nil
}

// after returns what is left of a burst after a trip from a state. That begins a new one if it has
// taken another way.
func (b burst) after(t *trip) burst {
	if b.way != t.along {
		b = burst{cell: t.start, way: t.along}
	}
	if b.debt += 2*t.replayed - (t.cost - t.replayed); b.debt <= 0 || t.found || t.start.way() == nil {
		return burst{}
	}
	return b
}

// plan chooses where the next trip of an arm begins, and how long it is.
func (s *Search) plan(due arm) *trip {
	t := &trip{Search: s, arm: due}
	if due == armChain && !s.planChain(t) {
		t.arm = armSweep
	}
	if t.arm == armChain {
		return t
	}
	t.left, t.recovers = 24, true
	if t.arm == armSweep && s.trips >= rareTrips && s.RNG.Intn(freshTrips) > 0 {
		s.depart(t, s.leastLoaded)
	}
	if t.start != nil {
		t.left = []int{1, 3, 8, 16}[s.RNG.Intn(4)]
	}
	return t
}

// depart lets a trip continue its arm's burst, or begin one at the chosen state.
func (s *Search) depart(t *trip, choose func() *cell) {
	if b := s.bursts[t.arm]; b.cell != nil && b.cell.has(b.way) {
		t.start, t.along = b.cell, b.way
	} else if t.start = choose(); t.start != nil {
		t.along = t.start.way()
	}
}

func (c *cell) has(w *way) bool {
	for _, own := range c.ways {
		if own == w {
			return true
		}
	}
	return false
}

// leastLoaded returns the state at which the sweep goes on, or nil. Of a ladder only the best
// level is one.
func (s *Search) leastLoaded() (least *cell) {
	try := func(c *cell) {
		if c.way() != nil && (least == nil || c.load() < least.load()) {
			least = c
		}
	}
	for _, c := range s.cells {
		try(c)
	}
	for _, t := range s.topics {
		if t.Ranked && !t.ladder.endless() && s.RNG.Intn(4) == 0 { // or each record would take the sweep from the others
			try(t.ladder.top())
		}
	}
	return least
}

// planChain plans a short trip from the ladder or rare state whose turn it is. It reports
// false if there is none.
func (s *Search) planChain(t *trip) bool {
	s.depart(t, func() *cell {
		l, c := s.nextChain()
		if l != nil && len(l.pending) > 0 {
			t.climbs, t.along = l, l.nextPending()
			return nil
		}
		if l != nil {
			return l.pick(s.RNG, len(s.rows))
		}
		return c
	})
	switch {
	case t.along == nil:
		return false
	case t.start != nil:
		t.climbs, t.account = t.start.topic.ladder, &t.start.account
	}
	if t.climbs != nil {
		t.account = &t.climbs.account
	}
	t.left, t.recovers = []int{1, 1, 1, 1, 1, 1, 2, 3}[s.RNG.Intn(8)], s.RNG.Intn(8) == 0
	return true
}

// nextChain returns a ladder or a rare state, or neither.
func (s *Search) nextChain() (l *ladder, c *cell) {
	least := 0.0
	first := func(turn float64) bool {
		if (l != nil || c != nil) && turn >= least {
			return false
		}
		least = turn
		return true
	}
	for _, t := range s.topics {
		if t.Ranked && t.ladder.ready() && first(t.ladder.turn(ladderWeight*t.Weight)) {
			l = t.ladder
		}
	}
	for _, rare := range s.cells {
		if s.rare(rare) && rare.way() != nil && first(rare.turn(rare.weight())) {
			l, c = nil, rare
		}
	}
	return l, c
}

// offer gives a cell a way if it has room, and reports whether it had.
func (s *Search) offer(c *cell, w *way) bool {
	i := c.room()
	if i < 0 {
		return false
	}
	if old := c.add(i, w); old != nil {
		s.cluster.Drop(old.key)
	}
	return true
}

// store adds a proven way to the corpus, from which other workers and later campaigns adopt it.
func (s *Search) store(c *cell, w *way) {
	if w.stored || c.stored >= maxWays || s.stored >= maxStored {
		return
	}
	w.stored = true
	c.stored++
	s.stored++
	s.finds = append(s.finds, Find{State: c.trigger().String(), Scenario: w.Scenario})
}

// Adopt takes a way from the corpus, without playing it. It reports false for a scenario that is
// no way. One that no longer applies is ignored.
func (s *Search) Adopt(from *scenario.Scenario) bool {
	n := len(from.Steps) - 1
	if !from.Watch || n < 0 || from.Steps[n].When == nil || from.Steps[n].Verb != scenario.Wait {
		return false
	}
	when := from.Steps[n].When
	t := s.named[when.Name]
	switch when.Kind {
	case scenario.Syscall:
		t = s.named[callName(when.Name)]
	case scenario.Func:
		t = s.named[ijon.FuncPrefix+when.Name]
	}
	if t == nil || s.Blind || n+1 >= maxSteps || strings.Join(from.Machines, " ") != strings.Join(s.Machines, " ") || !s.cluster.Applies(from) {
		return true
	}
	w := s.newWay(from, n, t.trigger(when.Value), nil, 0)
	w.foreign, w.stored = true, true
	if t.Ranked {
		t.ladder.adopt(w)
	} else if c, _ := s.cell(t, when.Value); c != nil && s.offer(c, w) {
		c.stored++
	}
	return true
}

// Describe adds the state of the search to a report.
func (s *Search) Describe(r *wire.Stats) *wire.Steering {
	all := s.stats
	all.Runs = uint64(s.trips)
	for _, t := range s.topics {
		topic := wire.Topic{Name: t.title(), States: t.states, Struck: t.struck, Strikes: t.strikes, Led: t.led}
		if t.Call { // only a strike shows that it has come
			topic.States = t.struck
		}
		if l := t.ladder; l != nil {
			topic.Best, topic.Rank, topic.Retired = l.best, l.rank, l.retired
			if top := l.top(); top.rank == l.rank && len(top.ways) > 0 {
				topic.Steps = len(top.ways[0].Steps)
			}
		}
		all.States, all.Struck, all.Strikes = all.States+topic.States, all.Struck+t.struck, all.Strikes+t.strikes
		all.Topics = append(all.Topics, topic)
	}
	r.Steering, r.Arms, r.Cells = &all, s.shares.describe(), all.States
	return &all
}
