//go:build go1.27

package feature

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Config says what a table may hold.
type Config struct {
	Topics []Topic
	Sites  []probe.Site

	Guesses  int             // the first sites are entries of functions that are guessed states
	Aimed    map[string]bool // the functions whose sites count as written states
	Symptoms bool            // log calls and error paths are states
	Code     bool            // gaps, new code and new results are features; a goal has only its own
	Blind    bool            // no feature keeps a scenario

	IsEdited func(*scenario.Trigger) bool // reports whether a state or a gap is in changed code; may be nil
}

// A Table is all features that the runs of a search have reached.
type Table struct {
	Config
	Known monitor.Known

	kinds   [numKinds][]*Feature // in the order in which they were found
	topics  []*Topic
	named   map[string]*Topic
	states  []*Feature          // by their number in Known
	results map[string]*Feature // by their text
	siteTable
	edges     []bool
	edgeLeads []*Feature

	runs            int     // that have begun
	weight, weights float64 // of the current run, and of all
	rung            int     // of the features that the current run finds
	offers          []offer
	unchecked       []*Feature         // the written states and results of the current run that no check has followed yet
	sampled         []*Feature         // the states of goals that runs have reached since Sampled was called
	passages        map[string]passage // by suspicion: the furthest of the current run
	found           [numKinds]int      // new features of the current run
	stored          [numKinds]int      // scenarios that the corpus on disk has got
}

// A Point is a moment of the current run.
type Point struct {
	Step   int     // whose cue is awaited
	Cost   float64 // from the start of the run
	Prefix bool    // the run is still playing its prefix
	Over   bool    // it is past its last step
	Quiet  bool    // it has had no fault or delay

	server  int     // the index of the machine of a visit, or -1 for the clients
	passage passage // of the suspicion that the visit belongs to
}

// An offer is a point of the current run that may become the entry of a feature.
type offer struct {
	*Feature
	Point
	waits bool
}

// MaxSteps is the length of the longest entry. It leaves room for the steps that end a run.
const MaxSteps = scenario.MaxSteps - 20

// stepCost is added to the cost of an entry for each step. A short scenario leaves more room for further steps.
const stepCost = 50

// maxKind bounds the features of a kind that keep a scenario.
const maxKind = 4096

// New returns an empty table.
func New(c Config) *Table {
	t := &Table{Config: c, named: map[string]*Topic{}, results: map[string]*Feature{}, passages: map[string]passage{}}
	for _, topic := range c.Topics {
		t.addTopic(topic)
	}
	t.initSites()
	return t
}

// All returns the features of a kind. The caller must not change the list.
func (t *Table) All(k Kind) []*Feature { return t.kinds[k] }

func (t *Table) add(f *Feature) *Feature {
	f.rung = t.rung
	if len(t.kinds[f.Kind]) == maxKind {
		f.Kind = Plain
	}
	if f.Kind != Plain {
		t.kinds[f.Kind] = append(t.kinds[f.Kind], f)
		t.found[f.Kind]++
		f.edited = t.IsEdited != nil && f.Trigger != nil && t.IsEdited(f.Trigger)
	}
	return f
}

func (t *Table) remove(f *Feature) {
	t.kinds[f.Kind] = slices.DeleteFunc(t.kinds[f.Kind], func(other *Feature) bool { return other == f })
	if f.Cases != nil {
		f.Cases.lost = true
	}
	f.Kind, f.Entry, f.ways, f.Cases, f.listed = Plain, nil, nil, nil, 0
}

// derivedWeight is what a run from the scenario of a feature counts for the rarity of those that it reaches.
// A state is no less rare because the search has found a way to it.
const derivedWeight = 0.125

// Begin begins a run, which starts from the scenario of a feature unless that is nil.
func (t *Table) Begin(from *Feature) {
	t.weight, t.rung = 1, 0
	clear(t.passages)
	if from != nil {
		t.weight, t.rung = derivedWeight, from.rung+1
	}
	if from != nil && from.keepsWays() { // a run from a snapshot does not pass those stages again
		t.passages[from.Topic.Suspicion] = passage{from.Topic.Passed, from.Entry.passage.servers}
	}
	t.runs, t.weights = t.runs+1, t.weights+t.weight
	t.offers, t.unchecked, t.found = t.offers[:0], t.unchecked[:0], [numKinds]int{}
}

// Found returns how many new features of a kind the current run has reached.
func (t *Table) Found(k Kind) int { return t.found[k] }

// Unchecked returns how many written states and results the current run has reached that no check has followed yet.
func (t *Table) Unchecked() int { return len(t.unchecked) }

// Places returns the states and sites that a run has visited since its last pause.
func (t *Table) Places(m *monitor.Monitor, sites SiteVisits) (places []*Feature) {
	t.Begin(nil)
	t.NoteStates(m, Point{}, func(int, *Topic) {})
	t.NoteSites(sites, Point{}, func(int, *Feature) {})
	for i, all := range [][]*Feature{t.bySite, t.kinds[Written], t.kinds[Unwritten]} {
		for _, f := range all {
			if f != nil && f.latest == t.runs && f.isSite() == (i == 0) {
				places = append(places, f)
			}
		}
	}
	return places
}

// reach notes that the current run has reached a feature. Waits says whether a step can wait for it there.
func (t *Table) reach(f *Feature, at Point, waits bool) {
	if f.latest != t.runs && !at.Prefix {
		f.latest = t.runs
		f.runs += t.weight
		if !f.checked && (f.Kind == Written || f.Kind == Result) {
			t.unchecked = append(t.unchecked, f)
		}
	}
	if !f.sampled && f.Kind == Written && f.Topic.Goal != "" && !f.IsRecord() {
		f.sampled, t.sampled = true, append(t.sampled, f)
	}
	at.Cost += stepCost * float64(at.Step)
	mayOffer := f.Kind != Plain && f.offer != t.runs && at.Step < MaxSteps && !t.Blind
	if mayOffer && (f.Entry.yieldsTo(at, waits) || f.keepsWays() && !at.Prefix) {
		f.offer, t.offers = t.runs, append(t.offers, offer{f, at, waits})
	}
}

// NoteResult notes that the call before a point has had a result, which a text tells from all others.
func (t *Table) NoteResult(text string, at Point) {
	if !t.Code {
		return
	}
	if t.results[text] == nil {
		t.results[text] = t.add(&Feature{Kind: Result})
	}
	t.reach(t.results[text], at, false)
}

// NoteEdges notes the edges of a run that is over. They cannot be credited to a step, so a new one is a
// feature only if the run has found nothing else.
func (t *Table) NoteEdges(counts []byte, at Point) {
	if len(t.edges) < len(counts) {
		t.edges = append(t.edges, make([]bool, len(counts)-len(t.edges))...)
	}
	for i, n := range counts {
		if n == 0 || t.edges[i] {
			continue
		}
		t.edges[i] = true
		if t.Code && t.found == [numKinds]int{} {
			t.edgeLeads = append(t.edgeLeads, t.add(&Feature{Kind: Code, id: i}))
		}
	}
	for _, f := range t.edgeLeads {
		if f.id < len(counts) && counts[f.id] != 0 {
			t.reach(f, at, false)
		}
	}
}

// An Ending says how a run has ended.
type Ending struct {
	*Run
	Usable  int  // so many of its steps may be in an entry
	Failed  bool // so its entries may be bound to fail
	Checked bool // it has passed all checks that the harness has
}

// End ends a run, and gives features the entries that it offers. It returns the features whose
// entries belong in the corpus on disk, and reports whether the run has found a new feature.
func (t *Table) End(e Ending) (store []*Feature, found bool) {
	for _, f := range t.unchecked {
		f.checked = e.Checked
	}
	var run *Run
	var furthest *Feature // of the new features that are no states
	for _, o := range t.offers {
		f := o.Feature
		fresh := f.Entry == nil
		if o.Step > e.Usable || f.Kind == Plain || e.Failed && !fresh {
			continue
		}
		if run == nil {
			longest := slices.MaxFunc(t.offers, func(a, b offer) int { return a.Step - b.Step })
			run = e.Run.first(longest.Step)
		}
		entry := &Entry{Run: run, Length: o.Step, Waits: o.waits, Server: o.server, passage: o.passage, cost: o.Cost}
		if f.keepsWays() && !f.addWay(entry) {
			continue
		}
		f.Entry = entry
		if e.Failed {
			f.Entry.tries = patience
			f.effort += failedEffort
		}
		if f.Topic != nil && f.Topic.Minor { // the finds of a search with a goal are those of the goal
			continue
		}
		if f.Kind == Written || f.Kind == Unwritten && !f.isSite() {
			store = t.store(store, f)
		} else if fresh && (furthest == nil || o.Step > furthest.Entry.Length) {
			furthest = f
		}
	}
	if furthest != nil {
		store = t.store(store, furthest)
	}
	return store, t.found != [numKinds]int{}
}

// failedEffort is charged to a feature for a run that fails after it, which is likely to happen again.
const failedEffort = 4

// first returns a copy of a run with n steps and the one after those. It lets go of the later ones.
func (r *Run) first(n int) *Run {
	s := *r.Scenario
	s.Steps = slices.Clone(ordered.Head(s.Steps, n+1))
	return &Run{Scenario: &s, Times: r.Times}
}

// maxStored bounds the scenarios that a search adds to the corpus on disk, for each kind.
const maxStored = 1024

// store appends a feature to a list if the corpus has no scenario for it, or one that costs twice as much.
func (t *Table) store(list []*Feature, f *Feature) []*Feature {
	if f.stored != 0 && f.stored < 2*f.Entry.cost || t.stored[f.Kind] == maxStored {
		return list
	}
	f.stored = f.Entry.cost + 1
	t.stored[f.Kind]++
	return append(list, f)
}

// Pick returns the feature whose turn it is, among those that have an entry and suit. It returns nil if
// there is none.
func (t *Table) Pick(r *mutate.RNG, suits func(*Feature) bool) *Feature {
	return t.pick(r, suits, (*Feature).load, func(f *Feature) float64 { return shares[f.Kind] })
}

// PickOpen is like Pick for the sweep. It returns only a feature that has open cases.
func (t *Table) PickOpen(r *mutate.RNG, suits func(*Feature) bool) *Feature {
	isOpen := func(f *Feature) bool { return suits(f) && f.Cases.Need() > 0 }
	return t.pick(r, isOpen, (*Feature).sweepLoad, func(f *Feature) float64 { return 1 / f.sweepLoad() })
}

// pick takes the feature with the least load of each kind, and draws one of these features by its share.
func (t *Table) pick(r *mutate.RNG, suits func(*Feature) bool, load, share func(*Feature) float64) *Feature {
	var due []*Feature
	for _, all := range t.kinds {
		var best *Feature
		least := math.Inf(1)
		for _, f := range all {
			if f.Entry != nil && suits(f) && load(f) <= least {
				best = f
				least = load(f)
			}
		}
		if best != nil {
			due = append(due, best)
		}
	}
	return Draw(r, due, share)
}

// Draw draws an element of a list by its weight. It returns the zero value if all weights are 0.
func Draw[T any](r *mutate.RNG, from []T, weight func(T) float64) (drawn T) {
	if i := DrawIndex(r, len(from), func(i int) float64 { return weight(from[i]) }); i >= 0 {
		drawn = from[i]
	}
	return drawn
}

// DrawIndex draws an index below n by its weight. It returns -1 if all weights are 0.
func DrawIndex(r *mutate.RNG, n int, weight func(i int) float64) int {
	drawn, sum := -1, 0.0
	for i := range n {
		w := weight(i)
		sum += w
		if w > 0 && r.Float64()*sum < w {
			drawn = i
		}
	}
	return drawn
}

// A Try is what has come of a run from the entry of a feature.
type Try struct {
	Effort float64 // its cost, in usual runs
	Missed bool    // the trigger at the end of the entry has not come
	Failed bool
}

// Charge books a run from an entry of a feature.
func (t *Table) Charge(f *Feature, e *Entry, try Try) {
	if try.Failed {
		try.Effort += failedEffort
	}
	f.effort += try.Effort
	e.tries += try.Effort
	e.Waits, e.Unplayed = e.Waits && !try.Missed, false
	if f.Topic != nil {
		f.Topic.effort += try.Effort
	}
	if f.once {
		t.remove(f)
	}
}

// Adopt takes a scenario from the corpus on disk, without playing it. If its last step waits for a
// state that has no entry, it becomes that entry. If it waits for no state, it is played once, and the
// features that it reaches then get their entries as usual.
func (t *Table) Adopt(s *scenario.Scenario) {
	if t.Blind || len(s.Steps) == 0 || len(s.Steps) >= MaxSteps {
		return
	}
	t.rung = 0
	const unknownCost = 1e9 // any run that reaches the state is cheaper
	e := &Entry{Run: &Run{Scenario: s}, Length: len(s.Steps), Unplayed: true, cost: unknownCost}
	last := &s.Steps[len(s.Steps)-1]
	topic := t.topicOf(last.When)
	site, atSite := t.siteOf(last.When)
	atSite = atSite && t.topicAt(site) != nil
	if topic == nil && !atSite || last.Verb != scenario.Wait {
		if t.Code {
			t.add(&Feature{Kind: Stored, Entry: e, once: true})
		}
		return
	}
	e.Length, e.Waits = len(s.Steps)-1, true
	var f *Feature
	switch {
	case atSite:
		f = t.site(site)
	case topic.Ranked:
		t.adoptRecord(topic, last.When, e)
	default:
		f = t.state(topic, last.When.Value, IsOnClients(last.When))
	}
	if f == nil || f.Entry != nil {
		return
	}
	f.Entry, f.stored = e, 1
	if atSite {
		f.Trigger = t.siteTrigger(site, IsOnClients(last.When))
	}
}
