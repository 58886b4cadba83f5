package operation

import (
	"math"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Tally is what has come of the calls of a search. The zero value knows nothing.
type Tally struct {
	// Favor returns a factor for the weight of an operation. It may be nil.
	Favor func(name string) float64

	records map[string]*record
	names   []string        // of the records, in order
	made    map[string]bool // the resources that some call has made
}

// A record is the tally of one operation.
type record struct {
	count
	sinceFind float64            // calls since one brought something new; halved by each
	lastError string             // as it was returned
	errors    map[string]bool    // without their numbers
	args      map[string]*count  // of the calls that have had an argument
	worked    map[[2]string]bool // the names and values in calls that have succeeded
	examples  []example          // the latest last
	latency   time.Duration      // that few successful calls exceed
}

// An example is a call that has brought something new, after the calls that have made its objects.
type example []Call

type count struct{ calls, succeeded uint64 }

const (
	maxErrors   = 64 // of an operation; further ones are not new, as they probably quote the input
	maxExamples = 16
	maxMakers   = 4 // of an example

	// The weight of an operation falls with the root of its calls since a find, in units of patience.
	patience = 16

	// A background operation has this weight, beside others.
	backgroundWeight = 0.25

	// One that needs a resource which no call has made yet has this. Its calls all go to the makers.
	unmadeWeight = 0.2

	// leastHarmless lets an argument be tried that has failed all calls so far.
	leastHarmless = 1.0 / 8
)

var noRecord record

func (t *Tally) of(name string) *record {
	if r := t.records[name]; r != nil {
		return r
	}
	return &noRecord
}

// Declare makes an operation known, so that it is reported even if it is never called.
func (t *Tally) Declare(name string) {
	if t.records == nil {
		t.records, t.made = map[string]*record{}, map[string]bool{}
	}
	if t.records[name] == nil {
		t.records[name] = &record{errors: map[string]bool{}, args: map[string]*count{}, worked: map[[2]string]bool{}}
		t.names = append(t.names, name)
	}
}

// Add notes the last call of a run so far, which has returned. It reports whether the call has brought
// something new: code or states, which the caller knows, an error, or an argument's first success.
func (t *Tally) Add(run []Call, all []*Operation, reachedNew bool) (news bool) {
	c := run[len(run)-1]
	t.Declare(c.Name)
	r := t.records[c.Name]
	news = reachedNew || c.Status == Succeeded && r.succeeded == 0
	r.add(c.Status)
	for _, given := range c.Args {
		if r.args[given.Name] == nil {
			r.args[given.Name] = new(count)
		}
		r.args[given.Name].add(c.Status)
		if key := [2]string{given.Name, given.Value}; c.Status == Succeeded && !r.worked[key] {
			r.worked[key], news = true, true
		}
	}
	if c.Status == Succeeded {
		r.noteLatency(c.Took)
		t.noteMade(Named(all, c.Name))
	} else {
		class := strings.Map(withoutDigits, c.Error)
		if r.lastError = c.Error; !r.errors[class] && len(r.errors) < maxErrors {
			r.errors[class], news = true, true
		}
	}
	if r.sinceFind++; news {
		r.sinceFind /= 2
		r.keep(Slice(run, all))
	}
	return news
}

func (t *Tally) noteMade(o *Operation) {
	if o != nil {
		for _, resource := range o.Makes {
			t.made[resource] = true
		}
	}
}

func withoutDigits(r rune) rune {
	if '0' <= r && r <= '9' {
		return -1
	}
	return r
}

func (n *count) add(s Status) {
	if n.calls++; s == Succeeded {
		n.succeeded++
	}
}

// The latency of an operation that has never succeeded, and the most that a run waits for one.
const (
	unknownLatency = 100 * time.Millisecond
	longestLatency = 500 * time.Millisecond
)

// noteLatency moves the estimate up faster than down, so that it settles where one call in five is slower.
func (r *record) noteLatency(took time.Duration) {
	switch {
	case r.succeeded == 1:
		r.latency = took + took/2
	case took > r.latency:
		r.latency += r.latency/2 + time.Millisecond
	default:
		r.latency -= r.latency / 10
	}
}

// Latency returns a time within which most calls of an operation succeed.
func (t *Tally) Latency(name string) time.Duration {
	switch r := t.of(name); {
	case r.succeeded == 0:
		return unknownLatency
	case r.latency < longestLatency:
		return r.latency.Round(100 * time.Microsecond)
	}
	return longestLatency
}

// Slice returns the last call of a run, after the latest ones that it probably depends on: those that
// have made a resource, and either share a name with it or have made the one that it needs.
func Slice(run []Call, all []*Operation) []Call {
	e := example{run[len(run)-1]}
	names, needs, taken := map[string]bool{}, map[string]bool{}, map[string]bool{}
	depend := func(c Call, o *Operation) {
		for _, given := range c.Args {
			names[given.Value] = isName(given.Value)
		}
		needs[o.Needs] = true
	}
	if o := Named(all, e[0].Name); o != nil {
		depend(e[0], o)
	}
	for i := len(run) - 2; i >= 0 && len(e) <= maxMakers; i-- {
		c, o := run[i], Named(all, run[i].Name)
		if o == nil || c.Status != Succeeded || taken[c.Name] {
			continue
		}
		needed := false
		for _, resource := range o.Makes {
			needed, needs[resource] = needed || needs[resource], false
		}
		for _, given := range c.Args {
			needed = needed || len(o.Makes) > 0 && names[given.Value]
		}
		if needed {
			e, taken[c.Name] = append(example{c}, e...), true
			depend(c, o)
		}
	}
	return e
}

// keep adds an example. One that has failed is one only while no call has succeeded.
func (r *record) keep(e example) {
	switch status := e[len(e)-1].Status; {
	case status == Succeeded && r.succeeded == 1:
		r.examples = nil
	case status != Succeeded && r.succeeded > 0:
		return
	case len(r.examples) == maxExamples:
		r.examples = append(r.examples[:0], r.examples[1:]...)
	}
	r.examples = append(r.examples, e)
}

// example returns one for an operation, or nil. Of two it prefers the shorter.
func (t *Tally) example(o *Operation, rng *mutate.RNG) example {
	all := t.of(o.Name).examples
	if len(all) == 0 {
		return nil
	}
	a, b := all[rng.Intn(len(all))], all[rng.Intn(len(all))]
	if len(b) < len(a) {
		return b
	}
	return a
}

// untried returns the claim of a value to be tried in a call. It is greatest until a call with it has succeeded.
func (t *Tally) untried(o *Operation, a *Arg, value string) float64 {
	const afterSuccess = 0.1
	r := t.of(o.Name)
	if r.worked[[2]string{a.Name, value}] {
		return afterSuccess
	}
	if with := r.args[a.Name]; with != nil {
		return 1 / (1 + float64(with.calls-with.succeeded)/2)
	}
	return 1
}

// weight returns an operation's claim to calls. One that brings nothing loses weight.
func (t *Tally) weight(o *Operation) float64 {
	w := o.Weight / math.Sqrt(1+t.of(o.Name).sinceFind/patience)
	if o.Background {
		w *= backgroundWeight
	}
	if o.Needs != "" && len(t.made) > 0 && !t.made[o.Needs] {
		w *= unmadeWeight
	}
	if t.Favor != nil {
		w *= t.Favor(o.Name)
	}
	return w
}

// chance estimates the share of an operation's calls that succeed.
func (t *Tally) chance(o *Operation) float64 { return t.of(o.Name).chance() }

func (n *count) chance() float64 { return float64(n.succeeded+1) / float64(n.calls+2) }

// harmless estimates how often a call still succeeds with an argument, from leastHarmless to 1.
func (t *Tally) harmless(o *Operation, a *Arg) float64 {
	r := t.of(o.Name)
	with := r.args[a.Name]
	if with == nil {
		return 1
	}
	return math.Max(leastHarmless, math.Min(1, with.chance()/r.chance()))
}

// Describe returns the tally for a report.
func (t *Tally) Describe() (all []wire.Operation) {
	for _, name := range t.names {
		r := t.records[name]
		o := wire.Operation{Name: name, Calls: r.calls, Succeeded: r.succeeded}
		if r.succeeded == 0 {
			o.Error = r.lastError
		}
		all = append(all, o)
	}
	return all
}
