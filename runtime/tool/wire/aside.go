//go:build go1.27

package wire

// A Class says why a run that fails, or passes its limit of cost, is not reported as a failure of its search.
type Class string

// The classes. The first four account for a run, and the others do not.
const (
	Known       Class = "known"      // a person has accepted its failure
	Unsought    Class = "unsought"   // a person has asked for other failures
	Dismissed   Class = "dismissed"  // the host or the search has caused it, and the code under test has not
	Costly      Class = "costly"     // it has passed the limit of cost, and has gone on to its end
	AfterOutage Class = "excused"    // a long outage may explain it
	Unexamined  Class = "unexamined" // it may or may not have the cause of another failure
	Cut         Class = "cut"        // it has been ended at the limit of cost, so nobody knows whether it fails
)

// An Aside counts failing runs of one class and key.
type Aside struct {
	Class Class
	Key   string // for Costly and Cut, what the runs were doing, such as "during the faults"
	Why   string `json:",omitempty"` // the first of them has its class, and what to change
	Runs  uint64

	// Example is one of the runs. A worker sends the first of each class and key, and every one after an outage.
	Example *Example `json:",omitempty"`
}

// An Example is a failing run that is set aside.
type Example struct {
	Outcome
	Before []string `json:",omitempty"` // the keys of the known failures that it has gone past until then
}

// MaxAsides bounds the keys that are counted apart. All further ones have the key OtherKeys.
const (
	MaxAsides = 64
	OtherKeys = "other failures"
)

// Asides are counts in the order of their first runs.
type Asides []Aside

// Of returns the count of a class and key, and whether it is new. It is valid until the next call.
func (all *Asides) Of(class Class, key string) (a *Aside, added bool) {
	for i := range *all {
		if a := &(*all)[i]; a.Class == class && a.Key == key {
			return a, false
		}
	}
	if len(*all) >= MaxAsides && key != OtherKeys {
		return all.Of(class, OtherKeys)
	}
	*all = append(*all, Aside{Class: class, Key: key})
	return &(*all)[len(*all)-1], true
}
