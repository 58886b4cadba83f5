package operation

import (
	"math"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Tally is what has come of the calls of a search. The zero value knows nothing.
type Tally struct {
	// Favor returns a factor for the weight of an operation. It may be nil.
	Favor func(name string) float64

	records map[string]*record
	names   []string // of the records, in order
}

// A record is the tally of one operation.
type record struct {
	count
	sinceFind float64            // calls since one brought something new; halved by each
	lastError string             // as it was returned
	errors    map[string]bool    // without their numbers
	args      map[string]*count  // of the calls that have had an argument
	worked    map[[2]string]bool // the names and values in calls that have succeeded
	examples  []scenario.Choices // of calls that have brought something new, the latest last
}

type count struct{ calls, succeeded uint64 }

const (
	maxErrors   = 64 // of an operation; further ones are not new, as they probably quote the input
	maxExamples = 16

	// The weight of an operation falls with the root of its calls since a find, in units of patience.
	patience = 16

	// A background operation has this weight, beside others.
	backgroundWeight = 0.25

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
		t.records = map[string]*record{}
	}
	if t.records[name] == nil {
		t.records[name] = &record{errors: map[string]bool{}, args: map[string]*count{}, worked: map[[2]string]bool{}}
		t.names = append(t.names, name)
	}
}

// Add notes a call that has returned, with the text of its error. It reports whether the call has
// brought something new: code or states, which the caller knows, an error, or an argument's first success.
func (t *Tally) Add(c Call, message string, reachedNew bool) (news bool) {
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
	if c.Status == Failed {
		class := strings.Map(withoutDigits, message)
		if r.lastError = message; !r.errors[class] && len(r.errors) < maxErrors {
			r.errors[class], news = true, true
		}
	}
	if r.sinceFind++; news {
		r.sinceFind /= 2
		r.keep(c)
	}
	return news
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

// keep makes a call an example. One that has failed is one only while no other has succeeded.
func (r *record) keep(c Call) {
	switch {
	case c.Status == Succeeded && r.succeeded == 1:
		r.examples = nil
	case c.Status != Succeeded && r.succeeded > 0:
		return
	case len(r.examples) == maxExamples:
		r.examples = append(r.examples[:0], r.examples[1:]...)
	}
	r.examples = append(r.examples, c.Args)
}

// example returns the arguments of an earlier call, or nil.
func (t *Tally) example(o *Operation, rng *mutate.RNG) scenario.Choices {
	if all := t.of(o.Name).examples; len(all) > 0 {
		if args := all[rng.Intn(len(all))]; o.accepts(args) { // it may be of other settings
			return args
		}
	}
	return nil
}

// weight returns an operation's claim to calls. One that brings nothing loses weight.
func (t *Tally) weight(o *Operation) float64 {
	w := o.Weight / math.Sqrt(1+t.of(o.Name).sinceFind/patience)
	if o.Background {
		w *= backgroundWeight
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
