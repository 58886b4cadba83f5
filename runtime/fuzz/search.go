package fuzz

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/corpus"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A search is the driver of mode search.
type search struct {
	config wire.Config
	guides channels
	link   *link
	run    *runner
	rng    *mutate.RNG
	maker  mutate.Maker

	now      candidate // whose run is in hand
	feedback feedback  // of that run

	seen    *seen
	notes   *notes
	pool    pool
	queue   []corpus.File // to run
	states  *states       // nil without
	opening opening
	cover   *coverage
	weights weights
	arms    *arms
	lengths *portfolio // of random inputs, one part for each of sizes
	sizes   []int
	holes   int     // bursts of a hundred that go towards a hole
	general weights // of an aimed search: of what does not guide it

	repeater *repeater // nil unless best values guide a search of schedules

	total, checking float64 // cost of all runs after the opening, and of second ones
	usual           usualWork
	class           func(*wire.Outcome) wire.Class
	keys            map[string]bool // of failures that have been reported
	violated        map[string]int  // states of each oracle

	reaches []mutantCount // by mutant

	stats  stats
	skips  skipping
	failed error
	ended  bool
	leaves bool // the process holds too much memory; another one goes on
}

func newSearch(r *runner, config wire.Config, link *link) (*search, error) {
	guides, pairs, err := parseChannels(config.Feedback)
	if err != nil {
		return nil, err
	}
	layout := ijon.Declared()
	aimed, shares := config.Goal != "" && guides[channelArchive], undeclared
	if aimed {
		guides, shares = guides.aim(config.Goal)
	}
	s := &search{
		config: config,
		guides: guides,
		link:   link,
		run:    r,
		rng:    mutate.NewRNG(config.Seed, config.Worker, config.Restarts),
		keys:   make(map[string]bool),

		violated: make(map[string]int),
		cover:    new(coverage),
		holes:    holePercent,
	}
	s.stats.memory = newGauge(config.MemLimit)
	s.stats.runs = newRunCounter(ijon.Items())
	s.maker = mutate.New(s.rng, layout, config.MaxLen, vocabulary())
	s.now.input = make([]byte, 0, wire.MaxInput+layout.Header+layout.Record)
	s.notes = newNotes(guides, config.Goal)
	s.notes.aimed = aimed
	s.seen = newSeen(len(r.counters), s.notes)
	if aimed {
		s.seen.edges.aimAt(ijon.ChangedCounters())
	}
	a := s.seen.archive
	a.limit, a.prefix, a.pairs = s.maker.Limit(), s.maker.Prefix, pairs
	s.seen.items.archived = guides[channelArchive]
	s.states = newStates(layout, config.NoSnapshots)
	if s.seen.items.declared { // with a goal: by it
		if shares = forBins; aimed {
			shares = forHoles
		}
	}
	if s.seen.items.declared || aimed {
		a.price = s.price
	}
	if s.probing() {
		a.rivals = probeRivals
	}
	ijon.Run{}.NotePairs(a.paired())
	if guides.any() {
		s.opening = newOpening(config, layout, len(r.counters))
	}
	s.arms = newArms(guides, shares)
	s.sizes, s.lengths = s.chooseLengths(layout)
	if guides[channelMax] && layout.Record > 0 {
		s.repeater = &repeater{of: make(map[uint64]*records), longest: s.sizes[len(s.sizes)-1]}
	}
	if s.class, err = config.Which.Classes(); err != nil {
		return nil, err
	}
	if s.pool, err = newPool(config); err != nil {
		return nil, err
	}
	if s.queue, err = s.pool.load(config); err != nil {
		return nil, err
	}
	link.watch()
	return s, nil
}

func (s *search) err() error { return s.failed }

// next is the next input to run: the one in hand a second time, one from a
// queue, or one that an arm makes. What a run compares is noted only where the
// input may be kept when it is over.
func (s *search) next() ([]byte, bool) {
	c := &s.now
	switch {
	case s.over(c):
		s.finish()
		return nil, false
	case c.again:
		c.resumed, c.back = 0, nil
		c.hasty = c.hasty && c.start == 0 // if whole runs are compared, they have to end alike
		s.saveStart(c)
	default:
		c.begin()
		if s.read(c) {
			s.notes.ancestry.from(0, anyReason)
		} else {
			s.notes.begin()
			s.endOpening()
			s.explore(c)
		}
	}
	s.run.causes = s.notes.ancestry.causes
	ijon.Run{}.NoteOperands(c.again || c.imported || c.back != nil)
	ijon.Run{}.Hurry(c.hasty)
	return c.input, true
}

// over reports whether there is no next run. There is one more to check a failure
// from a saved state.
func (s *search) over(c *candidate) bool {
	if s.ended || c.again && c.failed {
		return s.ended
	}
	most, now := &s.config, &s.stats
	return s.leaves && !c.again || s.link.stopped() ||
		most.Execs > 0 && now.execs >= most.Execs || most.Events > 0 && now.events >= most.Events
}

// read takes the next input of a queue, if there is one.
func (s *search) read(c *candidate) bool {
	for len(s.queue) > 0 {
		f := s.queue[0]
		s.queue = s.queue[1:]
		if data, ok := s.pool.read(f); ok {
			c.imported, c.checked = true, f.Name != ""
			c.input = append(c.input[:0], data...)
			return true
		}
	}
	return false
}

// done decides what becomes of the input that has just run. One that brings
// something new runs a second time, and is kept if that is the same again:
//
//	made or read ── new? ── again ── the same? ── kept, in the corpus or the archive
//	                  no: forgotten     no: what differed is never new again
func (s *search) done(_ []byte, o *wire.Outcome) {
	c := &s.now
	again := c.again
	c.again = false
	cost := s.account(c, again)
	s.classify(c, o)
	if !again {
		s.reportMutants(c.input, o)
	}
	if err := s.skips.count(o, len(s.pool.all)); err != nil {
		s.failed, s.ended = err, true
	}
	switch {
	case o.Fault != wire.OK:
		// A failing run teaches nothing but its failure.
		s.charge(c, cost, finds{})
		s.fail(c, o)
	case c.failed:
		// It failed from a saved state, and not from the beginning.
		s.giveUpStates()
	case again && !s.same(c):
		s.charge(c, cost, finds{})
		s.reject(c)
	case again:
		s.charge(c, cost, c.finds())
		s.keep(c)
	case c.costly:
		s.charge(c, cost, finds{})
	default:
		s.judge(c, cost)
	}
	s.tick()
}

// judge decides about a first run.
func (s *search) judge(c *candidate, cost float64) {
	if c.imported && s.config.Worker == 0 {
		s.reportCovered(c.input)
	}
	all := s.look(c)
	if s.repeater != nil {
		s.repeater.see(c, &s.feedback)
	}
	if s.notes.aimed {
		s.remember(c)
		s.tune(c, cost, all)
	}
	if s.probing() {
		s.learnMoves(c)
	}
	if c.back != nil {
		// It is the second run of the cell that it went back to.
		s.verify(c)
	}
	switch {
	case !s.guides.any():
		// Random search keeps nothing, and counts what it finds.
		s.charge(c, cost, all)
	case c.checked:
		s.keepRead(c)
	case !c.imported && s.opening.on:
		s.charge(c, cost, all)
		s.keepUnverified(c)
	case !c.imported && !s.mayCheck(c):
		s.charge(c, cost, s.keepUnverified(c))
	default:
		s.charge(c, cost, finds{})
		s.propose(c)
	}
}

// account counts the run in hand and reads its feedback.
func (s *search) account(c *candidate, again bool) (cost float64) {
	units := s.maker.Units(c.input)
	s.feedback.read(s.run.counters)
	if e := int(ijon.Event()); e == 0 {
		s.feedback.at(units) // a harness that never calls Step: a cell needs the whole input
	} else if e < units {
		units = e
	}
	if s.notes.aimed {
		s.feedback.known = s.maker.Units(c.base)
	}
	units -= c.resumed
	s.stats.execs++
	s.stats.runs.add(&s.feedback)
	s.stats.note(&s.run.outcome)
	s.stats.events += uint64(units)
	if s.cover.add(&s.feedback) {
		s.link.send(&wire.Message{Covered: s.cover.covered(c.input, s.stats.execs), Spent: s.stats.spent()})
	}
	s.notes.see(&s.feedback, s.stats.execs)
	cost = s.weigh(c, units)
	s.total += cost
	if again {
		s.checking += cost
	}
	return cost
}

// weigh returns the cost of the run in hand, and notes whether it was costly.
func (s *search) weigh(c *candidate, units int) float64 {
	cost := s.maker.Cost(units)
	if c.hasty {
		cost -= settleCost
	}
	times := s.usual.add(ijon.Run{}.Work())
	if c.costly = times > 1; c.costly {
		s.stats.costly++
		s.arms.burst.left = 0
	}
	return cost * times
}

// look finds what is new. Channels that do not guide learn it at once, so that
// their numbers can be compared with those of a guided search.
func (s *search) look(c *candidate) (all finds) {
	if s.opening.on {
		if !c.imported {
			return s.glance(c)
		}
		s.opening.learn(&s.feedback)
	}
	for i, ch := range s.seen.channels {
		n := &c.news[i]
		ch.look(&s.feedback, n)
		all[i] = n.finds
		if !s.guides[i] {
			s.learnIn(i, c, nil)
			n.clear()
		}
	}
	if s.notes.aimed && !plainBytes() {
		s.seen.edges.narrow(&c.news[channelEdges])
	}
	return all
}

// propose lets the candidate run again if it brings something. If all that it
// brings is for the archive, its start up to the last cell of interest does.
func (s *search) propose(c *candidate) {
	if c.finds().onlyCells() {
		if c.start = c.until(); c.start == 0 {
			return
		}
		c.input = s.maker.Prefix(c.input, c.start)
		s.feedback.cut(c.start)
	}
	c.first.copy(&s.feedback)
	c.again, c.loaded = true, c.resumed > 0
}

// same reports whether the second run of a candidate was like the first.
func (s *search) same(c *candidate) (same bool) {
	if c.start > 0 {
		s.feedback.cut(c.start)
		same = c.first.events() == s.feedback.events()
	} else {
		same = c.first.hash() == s.feedback.hash()
	}
	s.compared(same, c.loaded)
	return same
}

// enough is the number of checks after which a target is judged by them.
const enough = 100

// unsteady reports whether most second runs differ.
func (s *search) unsteady() bool {
	return s.stats.checked >= enough && s.stats.equal < s.stats.checked/2
}

// reject makes known what was not the same the second time, without keeping
// the input: it would be new in every run otherwise. Where most checks fail that
// goes for all that the run brings, or every run would be made twice.
func (s *search) reject(c *candidate) {
	if s.differ(c) == 0 && c.start > 0 {
		s.notes.unstable("the event of a situation")
		s.bar(c)
	}
	if s.unsteady() {
		s.bar(c)
		s.learn(c, nil)
	}
}

// keep learns what the candidate brings and keeps it.
func (s *search) keep(c *candidate) {
	s.notes.keep(false)
	defer s.notes.kept()
	kept := s.entry(c, c.input)
	s.learn(c, kept)
	s.keepStart(c, kept.Data)
	if found := c.finds(); found.any() && (!found.onlyCells() || s.pool.roomForCells()) {
		s.store(kept, found, s.notes.reasons())
		s.reportCovered(c.input)
	} // or else the archive has it in memory
}

// keepRead learns from an entry of the corpus, which was checked when it was
// found.
func (s *search) keepRead(c *candidate) {
	s.notes.keep(true)
	defer s.notes.kept()
	kept := s.entry(c, c.input)
	s.learn(c, kept)
	s.pool.keep(kept, c.finds())
}

// store writes what has been checked to the corpus, and says why.
func (s *search) store(e *entry, found finds, reasons []string) {
	name, err := s.pool.add(e, found)
	if err != nil {
		s.failed, s.ended = err, true
		return
	}
	s.link.send(&wire.Message{Find: &wire.Find{File: name, Why: found.String(), For: reasons, Runs: s.stats.execs}})
	s.seen.finds.add(found)
}

// reportCovered reports what an entry of the corpus covers, if account has not.
func (s *search) reportCovered(input []byte) {
	if s.cover.shared != nil && len(s.cover.first) == 0 {
		s.link.send(&wire.Message{Covered: s.cover.covered(input, s.stats.execs)})
	}
}

// charge books a run of an arm.
func (s *search) charge(c *candidate, cost float64, found finds) {
	if c.imported {
		return
	}
	any, worth := found.any(), s.weights.worth(found)
	s.notes.charge(cost, any)
	if s.repeater != nil && s.arms.which[s.arms.now] == armMax {
		s.repeater.charge(c, cost)
	}
	if s.arms.charge(s.arms.now, cost, worth, any) {
		s.weights.forget()
	}
	if s.arms.length >= 0 && !s.notes.aimed {
		s.lengths.charge(s.arms.length, cost, worth, any)
	}
	s.maker.Credit(any)
}

// fail reports a failure, the first one of each key. The campaign confirms it. A
// run that went on from a saved state is made again from the beginning: the
// harness may save or load too little.
func (s *search) fail(c *candidate, o *wire.Outcome) {
	repeated := s.keys[o.Key]
	switch class := s.class(o); {
	case class != "":
		s.stats.known++
		s.endsAside(class, "", c, o)
		return
	case repeated && !s.config.Which.Repeats(o.Text):
		return
	case !repeated && s.tooFine(o):
		s.endsAside(wire.Unexamined, "its check has failed in too many states to tell them apart", c, o)
		return
	}
	if c.resumed > 0 {
		c.again, c.failed, c.start = true, true, 0
		return
	}
	if !repeated {
		s.keys[o.Key] = true
		if o.State != "" {
			s.violated[o.Oracle]++
		}
		s.notes.creditFailure()
		s.notes.reach(&s.feedback)
	}
	found := s.reported(c, o)
	s.link.send(&wire.Message{Spent: s.stats.spent(), Failure: &found})
	s.ended = !s.config.KeepOn
}

// maxWays is how many states an oracle may be violated in, each of them a
// failure; a harness that names more does not group them.
const maxWays = 16

// tooFine reports whether the oracle has been violated in too many states.
func (s *search) tooFine(o *wire.Outcome) bool {
	if o.State == "" || s.violated[o.Oracle] < maxWays {
		return false
	}
	s.notes.overfine(o.Oracle)
	return true
}

// price is what it costs to go to a cell of so many events, and on from there.
func (s *search) price(events int) float64 {
	if s.states != nil {
		events /= suffixes // the first of the burst plays them, the others do not
	}
	return s.maker.Cost(events + mutate.BurstMax)
}
