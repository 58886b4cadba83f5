//go:build go1.27

package probe

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
)

// matcher has the attempts of all suspicions in the current run.
var matcher matching

type matching struct {
	tracks      []*track
	suspicions  []*Suspicion                // those of the tracks
	uses        [worldPlaces + maxIDs][]use // by place; the later stages of a suspicion come first
	hearsMisses [maxIDs]bool
	followsCall bool   // some condition asks whether a goroutine is inside a function
	calls       []call // those that have not returned
}

// A track is a suspicion with its attempts.
type track struct {
	*Suspicion
	index   int
	counted bool // it has bins
	steps   []step

	hasDropped bool // an attempt in the run
}

// A step is a stage with the attempts that wait for it. The first stage always has one, which has kept nothing.
type step struct {
	*Stage
	bin      uint32 // counts its passages; the bins of its conditions follow
	guard    int    // the number of parts in the clause if of its place
	waiting  attempts
	nearest  uint64           // the least distance of a miss in the run, or 0
	earliest [MaxStages]int32 // the moments of the first attempt that has passed in the run
}

// A use is a stage that names a place, itself or in Unless.
type use struct {
	*track
	stage  int
	unless int // the index in Unless, or isStage
}

const isStage = -1

type call struct{ node, function uint64 }

// An Advance is progress of a run along a suspicion: it has passed a stage, or has missed one more narrowly than before.
type Advance struct {
	Suspicion int    // its index in [Run.Suspicions]
	Stage     int    // from 0
	Distance  uint64 // 0 if the stage is passed; see [Conjunct]
	Rank      uint64 // of a passed stage with a max or min; higher is better
	Bin       uint32 // that counts the passages of the stage; 0 for an annotation that Seek has added
}

// addSuspicion adds the item of a suspicion.
func (r *registry) addSuspicion(s *Suspicion) {
	item := Item{Kind: "seq", Package: s.Package, Name: s.Name, Key: s.Key, Expr: s.Expr, Pos: s.Pos, Clauses: s.Clauses, First: len(r.owner)}
	t := matcher.add(s)
	t.counted = true
	for i := range s.Stages {
		t.steps[i].bin = uint32(item.First + len(item.Bins))
		item.Bins = append(item.Bins, s.stageBins(i)...)
	}
	if err := r.room(len(item.Bins)); err != nil {
		panic(fmt.Sprintf("ijon: injected seq %s: %v", s.Name, err))
	}
	r.add(item)
}

func (m *matching) add(s *Suspicion) *track {
	t := &track{Suspicion: s, index: len(m.tracks), steps: make([]step, len(s.Stages))}
	m.tracks, m.suspicions = append(m.tracks, t), append(m.suspicions, s)
	var dominance dominance
	for i := len(s.Stages) - 1; i >= 0; i-- {
		stage := &s.Stages[i]
		dominance = dominanceAt(stage, &dominance)
		waiting := attempts{dominance: dominance, isCheck: s.Never, key: stageKeyOf(stage)}
		t.steps[i] = step{Stage: stage, guard: len(guardOf(stage.Place)), waiting: waiting}
		m.addUse(stage, use{t, i, isStage})
		for k := range stage.Unless {
			m.addUse(&stage.Unless[k], use{t, i, k})
		}
		if stage.Place >= 0 {
			m.hearsMisses[stage.Place] = true
		}
	}
	t.steps[0].waiting.first = make([]attempt, 1)
	return t
}

func (m *matching) addUse(stage *Stage, u use) {
	uses := &m.uses[worldPlaces+int(stage.Place)]
	*uses = append(*uses, u)
	m.followsCall = m.followsCall || slices.ContainsFunc(stage.Parts, func(p Part) bool { return p.has(TermInside) })
}

// awaits reports whether the passages of a place can change anything.
func (m *matching) awaits(place ID) bool {
	changesCalls := place == PlaceEnter || place == PlaceLeave || place == PlaceCrash
	return len(m.uses[worldPlaces+int(place)]) > 0 || changesCalls && m.followsCall
}

// Awaits reports whether some suspicion depends on a place. An engine need not report any other.
func (Run) Awaits(place ID) bool { return matcher.awaits(place) }

// Suspicions returns those of the program, and then those that [Run.Seek] has added. The caller must not change the list.
func (Run) Suspicions() []*Suspicion {
	Items() // loads them
	return slices.Clip(matcher.suspicions)
}

// Seek prepares a search for a goal. Each cover and reachable of that goal becomes a suspicion of one stage, unless it
// is a stage already. The misses of other goals are no longer counted, which saves most of their cost.
func (Run) Seek(goal string) {
	Items()
	clear(matcher.hearsMisses[:])
	for _, t := range matcher.tracks {
		for _, stage := range t.Stages {
			if t.Goal == goal && stage.Place >= 0 {
				matcher.hearsMisses[stage.Place] = true
			}
		}
	}
	for id, a := range injected.Annotations {
		isPlace := a.Verb == VerbCover || a.Verb == VerbReachable
		if isPlace && a.Goal == goal && !a.Observe && !matcher.hearsMisses[id] {
			matcher.add(&Suspicion{Name: a.Name, Clauses: a.Clauses, Stages: []Stage{{Text: a.Name, Place: ID(id)}}})
		}
	}
}

// Match takes all attempts further that wait for a passage, and counts their bins. It calls advanced, unless that is nil,
// for each stage with progress. The violation is nil unless a suspicion is complete that must never be. Of
// several it is the first that is not known; see [Listener.IsKnown].
func (Run) Match(p *Passage, advanced func(Advance)) (violation *Violation) {
	for _, u := range matcher.uses[worldPlaces+int(p.Place)] {
		s := &u.steps[u.stage]
		switch {
		case s.waiting.isEmpty():
		case u.Never && !on && u.stage == len(u.steps)-1: // as for Agree, ordinary tests may have several clusters
		case u.unless != isStage:
			u.end(p)
		default:
			a, isNews := u.advance(p)
			if isNews && advanced != nil {
				advanced(a)
			}
			isComplete := isNews && a.Distance == 0 && u.stage == len(u.steps)-1
			if isComplete && u.Never && (violation == nil || isAccepted(violation)) {
				violation = u.violation()
			}
		}
	}
	if matcher.followsCall {
		matcher.followCalls(p)
	}
	return violation
}

func (t *track) violation() *Violation {
	var stages []string
	for _, s := range t.Stages {
		stages = append(stages, s.Text)
	}
	return &Violation{Oracle: "never " + t.Name, Pos: t.Pos, Detail: "\nthe run has passed " + strings.Join(stages, ", and then ")}
}

// advance offers a passage to the attempts that wait for the stage.
func (u use) advance(p *Passage) (_ Advance, isNews bool) {
	s := &u.steps[u.stage]
	a := Advance{Suspicion: u.index, Stage: u.stage, Bin: s.bin}
	conditions := len(s.Where) + s.guard + len(s.Parts)
	met, least := -1, uint64(0) // of the attempt that gets furthest
	for _, list := range s.waiting.offered(p) {
		for i := range list {
			from := &list[i]
			if u.isSameMoment(from, p) {
				continue
			}
			n, margin := s.test(p, &from.kept, s.guard)
			if n > met || n == met && margin < least {
				met, least = n, margin
			}
			if margin == 0 {
				a.Rank = max(a.Rank, u.pass(from, p))
			}
		}
	}
	switch {
	case met < 0:
		return a, false
	case least == 0:
		u.count(s.bin)
		return a, true
	}
	u.count(s.bin + 1 + uint32(met))
	if p.Repeats > 0 && u.counted {
		atomic.AddUint64(&hits[s.bin+1+uint32(met)], uint64(p.Repeats))
	}
	a.Distance = uint64(conditions-met-1)*Conjunct + least
	if s.nearest != 0 && a.Distance >= s.nearest {
		return a, false
	}
	s.nearest = a.Distance
	return a, true
}

// isSameMoment reports whether the event of a passage has brought an attempt to the stage.
func (u use) isSameMoment(a *attempt, p *Passage) bool {
	return u.stage > 0 && a.moments[u.stage-1] == p.Moment
}

// test returns how many conditions of the stage hold before the first that does not, and the margin of that one. The
// margin is 0 if all hold. Guard is the number of parts in the clause if of the place.
func (s *Stage) test(p *Passage, kept *[MaxKept]uint64, guard int) (met int, margin uint64) {
	for i := range s.Where {
		if s.Where[i].value(p, kept) == 0 {
			return i, NoMargin
		}
	}
	if p.Missed != 0 {
		return len(s.Where) + int(p.Missed) - 1, max(uint64(p.Margin), 1)
	}
	met = len(s.Where) + guard
	for i := range s.Parts {
		if margin := s.Parts[i].margin(p, kept); margin != 0 {
			return met + i, margin
		}
	}
	return met + len(s.Parts), 0
}

// pass lets a copy of an attempt wait for the next stage. It returns the rank of the stage's max or min.
func (u use) pass(from *attempt, p *Passage) (rank uint64) {
	s := &u.steps[u.stage]
	next := attempt{moments: from.moments, renewed: p.Moment}
	next.moments[u.stage] = p.Moment
	for i := range s.Keep {
		next.kept[i] = s.Keep[i].value(p, &from.kept)
	}
	if s.earliest[0] == 0 {
		s.earliest = next.moments
	}
	if len(s.Score) > 0 {
		rank = s.rank(p, from)
	}
	if u.stage < len(u.steps)-1 && !u.steps[u.stage+1].waiting.add(&next) {
		u.drop()
	}
	return rank
}

// drop notes that an attempt has passed the stage, and has found no room to wait for the next.
func (u use) drop() {
	s := &u.steps[u.stage]
	u.count(s.endedBin(len(s.Unless)))
	if u.Never && on && !u.hasDropped {
		leaveUnchecked(fmt.Sprintf("seq %s: too many attempts wait for stage %d, and further ones are not followed "+
			"(let fewer pass with if, or end them with a stage with !)", u.Name, u.stage+2))
	}
	u.hasDropped = true
}

// rank orders the value of the stage's Score, and passes it to the annotation that keeps its record.
func (s *step) rank(p *Passage, from *attempt) uint64 {
	score, ok := s.Score[0].rank(p, &from.kept)
	if !ok {
		return 0
	}
	if injected.Annotations[s.Record].Verb == VerbMin {
		score = ^score
	}
	if on {
		raise(s.Record, 0, score)
	}
	return score
}

// endedBin returns the bin for an index of Unless. The bin of dropped attempts comes after those.
func (s *step) endedBin(unless int) uint32 {
	return s.bin + uint32(1+len(s.Where)+s.guard+len(s.Parts)+unless)
}

// end removes the attempts for which the passage is forbidden.
func (u use) end(p *Passage) {
	if p.Missed != 0 {
		return
	}
	s := &u.steps[u.stage]
	ends := func(a *attempt) bool {
		if _, margin := s.Unless[u.unless].test(p, &a.kept, 0); margin != 0 {
			return false
		}
		if a.renewed == p.Moment { // an event does not end the attempt that it has brought here
			a.moments[u.stage-1] = p.Moment
			return false
		}
		return true
	}
	if s.waiting.remove(ends) {
		u.count(s.endedBin(u.unless))
	}
}

func (t *track) count(bin uint32) {
	if t.counted && !hitAgain(bin) {
		hitBinIn(bin, peekEvent)
	}
}

// followCalls notes which functions the goroutines of each node are in.
func (m *matching) followCalls(p *Passage) {
	switch p.Place {
	case PlaceEnter:
		m.calls = append(m.calls, call{p.Node, p.Values[0]})
	case PlaceLeave:
		if i := m.callOf(p.Node, p.Values[0]); i >= 0 {
			m.calls = slices.Delete(m.calls, i, i+1)
		}
	case PlaceCrash:
		m.calls = slices.DeleteFunc(m.calls, func(c call) bool { return c.node == p.Node })
	}
}

func (m *matching) callOf(node, function uint64) int {
	return slices.Index(m.calls, call{node, function})
}

// Furthest returns, for the first attempt that has got furthest in the run, the [Passage.Moment] of each stage that it
// has passed. The argument is an index of [Run.Suspicions].
func (Run) Furthest(suspicion int) []int32 {
	steps := matcher.tracks[suspicion].steps
	for i := len(steps) - 1; i >= 0; i-- {
		if steps[i].earliest[0] != 0 {
			return slices.Clone(steps[i].earliest[:i+1])
		}
	}
	return nil
}

// EndAttempts ends the attempts of an earlier run. A test may make several runs without [Begin].
func (Run) EndAttempts() {
	matcher.clear()
	unchecked.Store(nil)
}

// clear ends all attempts.
func (m *matching) clear() {
	if len(m.tracks) == 0 {
		return
	}
	alone.Lock()
	defer alone.Unlock()
	m.calls = m.calls[:0]
	for _, t := range m.tracks {
		t.hasDropped = false
		for i := range t.steps {
			s := &t.steps[i]
			s.nearest, s.earliest = 0, [MaxStages]int32{}
			if i > 0 {
				s.waiting.clear()
			}
		}
	}
}

// save appends the number of the calls, the calls, and the attempts of each stage.
func (m *matching) save(to []uint64) []uint64 {
	to = append(to, uint64(len(m.calls)))
	for _, c := range m.calls {
		to = append(to, c.node, c.function)
	}
	for _, t := range m.tracks {
		for i := 1; i < len(t.steps); i++ {
			to = t.steps[i].waiting.save(to)
		}
	}
	return to
}

func (m *matching) load(from []uint64) {
	take := func(n int) (words []uint64) {
		words, from = from[:n], from[n:]
		return words
	}
	for range take(1)[0] {
		m.calls = append(m.calls, call{take(1)[0], take(1)[0]})
	}
	for _, t := range m.tracks {
		for i := 1; i < len(t.steps); i++ {
			from = t.steps[i].waiting.load(from)
		}
	}
}
