//go:build go1.26

package ijon

// A Visit is the program passing an annotation, or hitting a bin of a group.
type Visit struct {
	Name  string // of the annotation, or the [Item.Title]; see [Annotation.StateName]
	Value string // a bin, a value or a new record; "" if the annotation has none
	By    uint64 // the instance
	Holds bool   // the instance has the value until its next visit with this name

	// Named is Value with the names of its enums in place of their numbers, if it has any. See [Observer].
	Named string

	// Rank orders the records of max and its like: a better one has a higher rank. It is 0 for other visits.
	Rank uint64
	// Retired says of a record that the condition of [Until] has been true for its instance.
	Retired bool
}

// An Observer hears of each visit. It is for a simulator that injects faults at protocol
// states, and that runs one goroutine at a time. Its functions are called with no lock
// of this package held, and may block.
type Observer struct {
	Visit  func(Visit)
	Sample func(Sample) // of groups that cross two instances; see [Meetings]
	Site   func(int)    // of those that are heard; see [SiteCounters]

	// Credit is called at each visit of a site, and must neither block nor grow the stack. It returns
	// the request for which the goroutine works, or 0, and the marks that the site gets.
	Credit func(site int) (request uint16, marks uint8)

	// Values makes the values of set, inc and state known as text, which is slow.
	Values bool
	// Names, with Values, calls the String methods of enums for [Visit.Named].
	Names bool

	// Period, unless it is nil or points to 0, limits the visits of guessed groups. Their budget is renewed
	// whenever the number changes.
	Period *int
}

var observer Observer

// Observe sets the observer. Call it between runs.
func (Run) Observe(o Observer) {
	observer, budgets = o, [len(budgets)]budget{}
	noting = trace != nil || o.Values
}

// StateName returns the name of the annotation in a [Visit]. The places that a search is
// aimed at have no name of their own, and go by their key.
func (a *Annotation) StateName() string {
	if a.Goal == ChangeGoal {
		return a.Key
	}
	return a.Name
}

func visit(id ID) {
	tell(id, 0)
	if observer.Visit != nil {
		visitWith(id, Visit{})
	}
}

func visitValue(id ID, by, hash uint64) {
	if trail.on || listener != nil || observer.Visit != nil || reported.to != nil {
		visitHash(id, by, hash)
	}
}

func visitHash(id ID, by, hash uint64) {
	if trail.on {
		listValue(id, hash, "")
	}
	tell(id, hash)
	if reported.to != nil {
		reportValue(id, hash)
	}
	if observer.Visit == nil {
		return
	}
	if observer.Values && describe(id).Goal != ChangeGoal {
		v := Visit{By: by, Holds: true}
		if observer.Names { // first: another goroutine may run before the next note is read
			v.Named = namedValuesOf(hash)
		}
		v.Value = plainValuesOf(hash)
		visitWith(id, v)
	} else {
		visitWith(id, Visit{By: by})
	}
}

func visitWith(id ID, v Visit) {
	a := describe(id)
	v.Name = a.StateName()
	observer.Visit(v)
}

// samplesPerPeriod is how often in a period the observer hears that a guessed group repeats a value, and how
// often that it changes to the value. Nobody has chosen its place, which may be in a hot loop.
const samplesPerPeriod = 32

// budgets are those of the injected groups. They are outside the heap, so that they move no object.
var budgets [8]budget

type budget struct {
	period           int
	latest           uint64    // the key of the latest sample
	repeats, changes [64]uint8 // by key
}

// withinBudget counts a sample, and reports whether the observer is to hear of it.
func (g *Group) withinBudget(key uint64) bool {
	if !injected.Guessed || observer.Period == nil || *observer.Period == 0 {
		return true
	}
	for i, guessed := range program.injected {
		if guessed == g && i < len(budgets) {
			return budgets[i].spend(key, *observer.Period)
		}
	}
	return true
}

// spend needs no lock, because a simulator runs one goroutine at a time.
//
//go:norace
func (b *budget) spend(key uint64, period int) bool {
	if b.period != period {
		*b = budget{period: period, latest: b.latest}
	}
	counts := &b.repeats
	if key != b.latest {
		counts, b.latest = &b.changes, key
	}
	spent := &counts[key%uint64(len(counts))]
	if *spent == samplesPerPeriod {
		return false
	}
	*spent++
	return true
}

// collected receives each bin that is hit, while it is not nil.
var collected *[]uint32

// sampleObserved is sample for a program that has an observer.
func (g *Group) sampleObserved(key, by uint64, object interface{}, events uint64, bins []int) {
	const usualHits = 64 // more than these do not fit on the stack
	if g.spec.By == "" {
		by = 0
	}
	meets := observer.Sample != nil && len(g.meetings) > 0
	g.mu.Lock()
	g.collected = g.collected[:0]
	collected = &g.collected
	bad := g.hit(bins)
	if g.live.words > 0 {
		bad = g.sampleInstance(by, object, events, bins, bad)
	}
	collected = nil
	// The observer may block, and another goroutine may sample the group meanwhile.
	hit := append(make([]uint32, 0, usualHits), g.collected...)
	var shared []int
	if meets {
		shared = g.copies.of(key, bins)
	}
	g.mu.Unlock()
	if bad != noBin {
		g.fail(bad)
	}
	if meets {
		observer.Sample(Sample{g.identity(), by, shared})
	}
	if observer.Visit != nil {
		visitBins(hit, by, observer.Visit)
	}
}

// visitBins calls a function with the visit of each bin that is not just for information.
func visitBins(bins []uint32, by uint64, visit func(Visit)) {
	for _, bin := range bins {
		if v, counts := program.visitOf(bin); counts {
			v.By = by
			visit(v)
		}
	}
}

// sampleCopies is a cache of the bins of samples. An observer may keep the bins that it gets, so it needs a copy,
// but equal samples can share one. The length is a prime, which spreads the keys.
type sampleCopies [127][]int

// of returns a copy of the bins that never changes.
func (c *sampleCopies) of(key uint64, bins []int) []int {
	kept := &c[key%uint64(len(c))]
	same := len(*kept) == len(bins)
	for i := 0; same && i < len(bins); i++ {
		same = (*kept)[i] == bins[i]
	}
	if !same {
		*kept = append([]int(nil), bins...)
	}
	return *kept
}
