package trait

import "time"

// A Kind is a source of traits.
type Kind string

// The kinds of trait.
const (
	State Kind = "state" // a value of an annotation
	Site  Kind = "site"  // a place in the code
	Call  Kind = "call"  // a disk call, by its callers
	Log   Kind = "log"   // a line of output, without its data
	Loss  Kind = "loss"  // what a power cut has lost
)

// A Trait is something that a run has done. It names no machine, time or data, so runs compare by it.
type Trait struct {
	Kind Kind
	Name string
}

// A Sighting is the first occurrence of a trait in a run.
type Sighting struct {
	Trait
	At      time.Duration
	Machine string
	Func    string `json:",omitempty"`
	Pos     string `json:",omitempty"` // file:line
	Text    string // for the reader: the state, the statement, the call or the line
}

// A Run is the traits of one run.
type Run map[Trait]Sighting

// A Shared is a trait that tells failing runs from passing ones.
type Shared struct {
	Sighting              // in the first failing run that has it
	Failing, Passing int  // runs that have it
	Likeliest        bool `json:",omitempty"` // of the traits, it is the likeliest cause
}
