//go:build go1.27

package probe

import "slices"

// This file is the one way by which anything leaves the annotations while a run goes on. (What a run has touched in all
// is read after it, with Run.Touched.) For example, this prints each value of a set, inc or state as it comes:
//
//	l := &Listener{Kinds: VisitValue, Tuples: true, Visit: func(v Visit) {
//		_, text := Run{}.ValueNames(v.Value)
//		fmt.Println(Annotations()[v.ID].Name, "=", text)
//	}}
//	Run{}.Listen(l)
//	defer Run{}.Unlisten(l)

// A Listener hears of visits in the order in which they happen. It is called by the goroutine that makes the visit,
// with no lock of this package held, and may block. It does not hear of the annotations in a String method that this
// package calls.
//
// Only a program that runs one goroutine at a time, as a simulator does, may listen to bins or records.
type Listener struct {
	Kinds VisitKind // those for which Visit is called
	Visit func(Visit)

	// Hashes become texts only if some listener has asked for that in advance.
	Tuples    bool // for [Run.ValueNames], during the visit; this is cheap
	Texts     bool // for [Visit.Named]; this is slow
	EnumNames bool // with Texts: for [NamedVisit.Named]

	// Serial promises that one goroutine runs at a time, so that counting needs no atomic operations.
	Serial bool
	// EndsProcess says that Visit may not return. A sample that hits a never bin then fails the run first.
	EndsProcess bool

	// The next three fields are about groups, and may be nil.

	// Sample gets each sample of a group that crosses two instances, before its visits. See [Meetings].
	Sample func(Sample)
	// IsRepeat can spare the listener the points of a sample, and their crosses. It gets the number of the group, and
	// a number that is equal for equal points and never 0. Transitions and sequences are visited in any case.
	IsRepeat func(group int, points uint64) bool
	// Period, unless it points to 0, limits the visits of guessed groups. Their budget is renewed when it changes.
	Period *int

	// Each listener that has one of the next four functions gets all its calls.

	// FirstHit is called at the first hit of each bin in a run.
	FirstHit func(bin uint32)
	// Reach is called at each visit of a set, and of a cover that does not only observe. Faults are timed by it.
	Reach func(place ID, named bool)
	// Statement gets the first value of each key of an [Agree] as a sentence, and any value that differs.
	Statement func(key uint64, text string)
	// Step is called by [Step], with the number of events so far.
	Step func(events uint32)

	// The remaining functions decide something. So of several listeners that have one, only the latest is asked.

	// Passage takes over what [Pass] and [Miss] report. Without it this package matches the passages itself. Their
	// node is then that of [Node], and there are no events of the world.
	Passage func(Passage)
	// IsKnown reports whether the user has accepted a violation. The annotation then returns as if it were true, so
	// that the rest of the run is still checked.
	IsKnown func(*Violation) bool
	// Fail is called before a violated annotation panics, and need not return. The program might otherwise recover
	// from the panic, or deadlock in a deferred call.
	Fail func(*Violation)
	// Compare compares the value of an [Agree] with those of the other processes of a run. It returns where the key
	// had another value, such as "on b at 5.2s", or "".
	Compare func(key, value uint64) (where string)
	// Hide does the work of [Hide].
	Hide func() (show func())
}

// maxListeners is small and fixed, because an allocation would change the addresses in a simulated run.
const maxListeners = 8

// An audience is a list of listeners, in the order in which they began to listen.
type audience struct {
	n    int
	list [maxListeners]*Listener
}

func (a *audience) all() []*Listener { return a.list[:a.n] }

func (a *audience) addIf(wants bool, l *Listener) {
	if wants {
		a.list[a.n] = l
		a.n++
	}
}

var listeners audience

// wanted is what the listeners want. An annotation tests it, and is done if nobody wants its visit.
var wanted wishes

type wishes struct {
	kinds                             VisitKind
	texts, enumNames, serial, samples bool

	passage func(Passage)
	isKnown func(*Violation) bool
	fail    func(*Violation)
	compare func(key, value uint64) string
	hide    func() func()

	visitors, firstHits, reaches, statements, steps audience
}

// Listen makes l hear of the run, after those that listen already. If l is among those, it keeps its place, and any
// change of its fields takes effect. Call Listen between runs, or while no other goroutine runs.
func (Run) Listen(l *Listener) {
	isNew := !slices.Contains(listeners.all(), l)
	if isNew && listeners.n == maxListeners {
		panic("ijon: too many listeners (raise maxListeners)")
	}
	listeners.addIf(isNew, l)
	if l.Period != nil {
		clear(budgets[:])
	}
	updateWanted()
}

// Unlisten undoes [Run.Listen]. It does nothing if l does not listen.
func (Run) Unlisten(l *Listener) {
	listeners.n = len(slices.DeleteFunc(listeners.all(), func(other *Listener) bool { return other == l }))
	updateWanted()
}

func updateWanted() {
	var w wishes
	trail.on = false
	for _, l := range listeners.all() {
		w.add(l)
		trail.on = trail.on || l.Tuples
	}
	wanted = w
	noting = trace != nil || w.texts
}

func (w *wishes) add(l *Listener) {
	w.kinds |= l.Kinds
	w.texts = w.texts || l.Texts
	w.enumNames = w.enumNames || l.EnumNames
	w.serial = w.serial || l.Serial
	w.samples = w.samples || l.Sample != nil

	w.visitors.addIf(l.Kinds != 0 || l.Sample != nil, l)
	w.firstHits.addIf(l.FirstHit != nil, l)
	w.reaches.addIf(l.Reach != nil, l)
	w.statements.addIf(l.Statement != nil, l)
	w.steps.addIf(l.Step != nil, l)

	if l.Passage != nil {
		w.passage = l.Passage
	}
	if l.IsKnown != nil {
		w.isKnown = l.IsKnown
	}
	if l.Fail != nil {
		w.fail = l.Fail
	}
	if l.Compare != nil {
		w.compare = l.Compare
	}
	if l.Hide != nil {
		w.hide = l.Hide
	}
}
