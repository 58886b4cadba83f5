//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A search makes inputs of bytes, and keeps those that bring something new.
type search struct {
	*worker.Worker
	notes  *notes
	guides channels
	rng    *mutate.RNG
	maker  mutate.Maker

	now     candidate // the input whose run is in hand
	seen    *seen
	pool    pool
	states  *states // nil if the harness saves none
	opening opening
	weights weights
	arms    *arms
	lengths *portfolio // the lengths of random inputs, one part for each of sizes
	sizes   []int
	holes   int     // bursts of a hundred that go towards a hole
	general weights // in an aimed search, the weights of what does not guide it
	skips   skipping

	repeater *repeater // nil unless best values guide a search of schedules

	total, checking float64 // cost of all runs after the opening, and of second ones
}

// New returns the search of bytes for a worker.
func New(w *worker.Worker) (worker.Driver, error) {
	config, layout := w.Config, w.Layout
	guides, pairs, err := parseChannels(config.Feedback)
	if err != nil {
		return nil, err
	}
	aimed, shares := config.Goal != "" && guides[channelArchive], sharesWithoutBins
	if aimed {
		guides, shares = guides.forGoal(config.Goal)
	}
	s := &search{Worker: w, guides: guides, rng: mutate.NewRNG(config.Seed, config.Worker, config.Restarts), holes: holePercent}
	s.maker = mutate.New(s.rng, layout, config.MaxLen, mutate.ProgramVocabulary())
	s.now.Input = make([]byte, 0, wire.MaxInput+layout.Header+layout.Record)
	s.notes = newNotes(w.Notes, guides)
	s.notes.aimed = aimed
	s.seen = newSeen(len(probe.Counters()), s.notes)
	if aimed {
		s.seen.edges.aimAt(probe.ChangedCounters())
	}
	a := s.seen.archive
	a.limit, a.prefix, a.pairs = s.maker.Limit(), s.maker.Prefix, pairs
	s.seen.items.archived = guides[channelArchive]
	s.states = newStates(layout, config.NoSnapshots)
	if s.seen.items.declared { // with a goal: by it
		if shares = sharesWithBins; aimed {
			shares = sharesForGoalWithBins
		}
	}
	if s.seen.items.declared || aimed {
		a.price = s.price
	}
	if s.probing() {
		a.rivals = probeRivals
	}
	probe.Run{}.NotePairs(a.paired())
	if guides.any() {
		s.opening = newOpening(config, layout, len(probe.Counters()))
	}
	s.arms = newArms(guides, shares)
	s.sizes, s.lengths = s.chooseLengths(layout)
	if guides[channelMax] && layout.Record > 0 {
		s.repeater = &repeater{of: make(map[uint64]*records), longest: s.sizes[len(s.sizes)-1]}
	}
	return s, nil
}

// Choose returns the next input to run: the one in hand a second time, one from a
// queue, or one that an arm makes. What a run compares is noted only where the
// input may be kept when it is over.
func (s *search) Choose() *worker.Attempt {
	c := &s.now
	switch {
	case s.Over(&c.Attempt):
		return nil
	case c.Again:
		if c.Failed {
			c.start = 0
		}
		c.Resumed, c.back, c.Kind = 0, nil, wire.TaskCompare
		c.hasty = c.hasty && c.start == 0 // if whole runs are compared, they have to end alike
		s.saveStart(c)
	default:
		c.begin()
		if s.takeBytes(&c.Attempt) {
			s.notes.ancestry.from(0, anyReason)
		} else {
			s.notes.begin()
			s.endOpening()
			s.explore(c)
			c.Kind = s.arms.parts[s.arms.now].name
		}
	}
	c.Causes = s.notes.ancestry.causes
	probe.Run{}.NoteOperands(c.Again || c.Imported || c.back != nil)
	probe.Run{}.Hurry(c.hasty)
	return &c.Attempt
}

// takeBytes is like store.take. It skips the scenarios of nodes, which a mutation of bytes would spoil.
func (s *search) takeBytes(a *worker.Attempt) bool {
	fresh := *a
	for s.Store.Take(a) {
		if !s.IsScenario(a.Input) {
			return true
		}
		*a = fresh
	}
	return false
}

// Ran decides what becomes of the input that has just run. One that brings
// something new runs a second time, and is kept if that is the same again:
//
//	made or read ── new? ── again ── the same? ── kept, in the corpus or the archive
//	                  no: forgotten     no: what differed is never new again
func (s *search) Ran(o *wire.Outcome) {
	c := &s.now
	again := c.Again
	c.Again = false
	cost := s.weigh(c, again)
	s.AbortOn(s.skips.count(o, len(s.pool.all)))
	switch {
	case o.Ending != wire.OK:
		// A failing run teaches nothing but its failure.
		s.charge(c, cost, finds{})
	case c.Failed:
		// It failed from a saved state, and not from the beginning.
		s.giveUpStates()
	case again && !s.same(c):
		s.charge(c, cost, finds{})
		s.reject(c)
	case again:
		s.charge(c, cost, c.finds())
		s.keep(c)
	case c.Costly:
		s.charge(c, cost, finds{})
	default:
		s.judge(c, cost)
	}
	s.SendGain()
}

// judge decides about a first run.
func (s *search) judge(c *candidate, cost float64) {
	if s.notes.aimed {
		s.Feedback.Known = s.maker.Units(c.base)
	}
	all := s.look(c)
	if s.repeater != nil {
		s.repeater.see(c, &s.Feedback)
	}
	if s.notes.aimed {
		s.keepAsExample(c)
		s.chargeLength(c, cost, all)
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
	case c.Checked:
		s.keepRead(c)
	case !c.Imported && s.opening.on:
		s.charge(c, cost, all)
		s.keepUnverified(c)
	case !c.Imported && !s.mayCheck(c):
		s.charge(c, cost, s.keepUnverified(c))
	default:
		s.charge(c, cost, finds{})
		s.propose(c)
	}
}

// weigh returns the cost of the run in hand, and adds it to the totals.
func (s *search) weigh(c *candidate, again bool) float64 {
	cost := s.maker.Cost(c.Units)
	if c.hasty {
		cost -= settleCost
	}
	if c.Costly {
		cost *= c.Times
		s.arms.burst.left = 0
	}
	s.total += cost
	if again {
		s.checking += cost
	}
	return cost
}

// look finds what is new. Channels that do not guide learn it at once, so that
// their numbers can be compared with those of a guided search.
func (s *search) look(c *candidate) (all finds) {
	if s.opening.on {
		if !c.Imported {
			return s.glance(c)
		}
		s.opening.learn(&s.Feedback)
	}
	for i, ch := range s.seen.channels {
		n := &c.news[i]
		ch.look(&s.Feedback, n)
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
		c.Input = s.maker.Prefix(c.Input, c.start)
		s.Feedback.Cut(c.start)
	}
	c.first.Copy(&s.Feedback)
	c.Again, c.loaded = true, c.Resumed > 0
}

// same reports whether the second run of a candidate was like the first.
func (s *search) same(c *candidate) (same bool) {
	if c.start > 0 {
		s.Feedback.Cut(c.start)
		same = c.first.Events() == s.Feedback.Events()
	} else {
		same = c.first.Hash() == s.Feedback.Hash()
	}
	s.compared(same, c.loaded)
	return same
}

// enough is the number of checks after which a target is judged by them.
const enough = 100

// unsteady reports whether most second runs differ.
func (s *search) unsteady() bool {
	return s.Counts.Checked >= enough && s.Counts.Equal < s.Counts.Checked/2
}

// reject makes known what was not the same the second time, without keeping
// the input: it would be new in every run otherwise. Where most checks fail that
// goes for all that the run brings, or every run would be made twice.
func (s *search) reject(c *candidate) {
	if s.differ(c) == 0 && c.start > 0 {
		s.notes.Unstable("the event of a situation")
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
	kept := s.entry(c, c.Input)
	s.learn(c, kept)
	s.keepStart(c, kept.Data)
	if found := c.finds(); found.any() && (!found.onlyCells() || s.pool.roomForCells()) {
		s.admit(kept, found, s.notes.reasons())
		s.ReportCovered(c.Input)
	} // or else the archive has it in memory
}

// keepRead learns from an entry of the corpus, which was checked when it was
// found.
func (s *search) keepRead(c *candidate) {
	s.notes.keep(true)
	defer s.notes.kept()
	kept := s.entry(c, c.Input)
	s.learn(c, kept)
	s.pool.keep(kept, c.finds())
}

// admit adds what has been checked to the corpus.
func (s *search) admit(e *entry, found finds, reasons []string) {
	s.Save(e.Data, reasons)
	if found.onlyCells() {
		s.pool.cellFiles++
	}
	s.pool.keep(e, found)
	s.seen.finds.add(found)
}

// charge books a run of an arm.
func (s *search) charge(c *candidate, cost float64, found finds) {
	if c.Imported {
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

// price is what it costs to go to a cell of so many events, and on from there.
func (s *search) price(events int) float64 {
	if s.states != nil {
		events /= suffixes // the first of the burst plays them, the others do not
	}
	return s.maker.Cost(events + mutate.BurstMax)
}

func (s *search) Describe(report *wire.Stats) {
	report.Corpus, report.Length, report.Mutators = len(s.pool.all), s.sizes[s.lengths.top()], s.maker.Mixture()
	report.Random = s.opening.on || !s.guides.any()
	report.Untested = !s.skips.tested && report.Execs > 0
	for _, c := range s.seen.channels {
		c.describe(report)
	}
	s.opening.describe(report)
	for c, n := range s.seen.finds {
		if s.guides[c] {
			report.Channels = append(report.Channels, wire.Channel{Name: channelKinds[c].name, Finds: uint64(n)})
		}
	}
	for i, p := range s.arms.parts {
		report.Arms = append(report.Arms, wire.Arm{Name: p.name, Share: s.arms.share(i), Execs: p.execs, Finds: p.finds})
	}
}
