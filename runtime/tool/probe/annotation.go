//go:build go1.27

package probe

import (
	"fmt"
	"slices"
	"sync"
	"time"
)

// ID identifies an annotation in one program. Injected annotations come
// first, declared ones follow in the order of declaration.
type ID int32

// A Verb is the kind of an annotation, spelled as in a directive.
type Verb string

// The verbs that the runtime knows.
const (
	VerbMax         Verb = "max"
	VerbMin         Verb = "min"
	VerbSet         Verb = "set"
	VerbInc         Verb = "inc"
	VerbState       Verb = "state"
	VerbAction      Verb = "action"
	VerbCtx         Verb = "ctx"
	VerbXor         Verb = "xor"
	VerbDist        Verb = "dist"
	VerbCmp         Verb = "cmp"
	VerbBits        Verb = "bits"
	VerbStrDist     Verb = "strdist"
	VerbStackMax    Verb = "stackmax"
	VerbStackMin    Verb = "stackmin"
	VerbCover       Verb = "cover"
	VerbAlways      Verb = "always"
	VerbAgree       Verb = "agree"
	VerbEventually  Verb = "eventually"
	VerbFulfill     Verb = "fulfill" // as an annotation, a consequent whose antecedent is not in the build
	VerbWaive       Verb = "waive"
	VerbSometimes   Verb = "sometimes"
	VerbMaybe       Verb = "maybe"
	VerbReachable   Verb = "reachable"
	VerbUnreachable Verb = "unreachable"
	VerbBuggify     Verb = "buggify"
	VerbPlace       Verb = "place" // a failpoint; no directive has this verb
)

// HasRecord reports whether an annotation with the verb keeps its best value, as max does.
func (v Verb) HasRecord() bool {
	switch v {
	case VerbMax, VerbMin, VerbStackMax, VerbStackMin, VerbDist, VerbCmp, VerbBits, VerbStrDist:
		return true
	}
	return false
}

// An Origin is where an annotation comes from that was not written for ijongo.
type Origin string

// The origins.
const (
	FromGofail     Origin = "gofail"     // a comment of go.etcd.io/gofail
	FromFailpoint  Origin = "failpoint"  // a call of github.com/pingcap/failpoint
	FromAntithesis Origin = "antithesis" // a call of github.com/antithesishq/antithesis-sdk-go
	FromSuggest    Origin = "suggest"    // it stands in for annotations
)

// A NumKind is how to decode the slots of an annotation.
type NumKind byte

// The kinds of number. Uint is the zero value: dist, cmp, bits and strdist
// are counts.
const (
	KindUint NumKind = iota
	KindInt
	KindFloat
)

// Annotation describes one annotation of the program.
type Annotation struct {
	Verb Verb
	Kind NumKind
	Name string // as shown: the NAME, or the expression
	Key  string // stable identity: import path, function and ordinal, or import path and NAME
	Pos  string // file:line:col; empty for a declared one

	Package string // import path; empty for a declared one
	Expr    string // as written; empty if the name says it all
	Cap     int    `json:",omitempty"` // distinct values before a set only observes; 0 is the default
	Until   bool   `json:",omitempty"` // each value is followed by a call of [Until]
	From    Origin `json:",omitempty"` // empty for a directive and for a declared one
	Clauses

	// Guard has the parts of the clause if that && joins, if the annotation reports them with [Miss].
	Guard []string `json:",omitempty"`

	// Of an eventually, whose Pos is that of an antecedent:
	Within      time.Duration `json:",omitempty"`
	Survives    Survival      `json:",omitempty"`
	Consequents string        `json:",omitempty"` // their positions, with commas
}

// maxDeclared bounds the annotations a harness may declare: the maps are
// allocated before the first run, so that an annotation call never allocates.
const maxDeclared = 1024

var declared struct {
	sync.Mutex
	all []Annotation // the injected ones and then those, or nil
	ids map[string]ID
}

// Declare gives the annotation verb NAME of a harness its ID. The same verb
// and name give the same ID. Call it from a package-level variable, so that
// the annotation is known before the first run and its hole is visible:
//
//	var elected = ijon.Declare(ijon.VerbCover, "elected")
//
// A max, min or dist of signed or floating-point values also has a kind. Declare
// panics when more than 1024 names are declared.
func Declare(verb Verb, name string, kind ...NumKind) ID {
	declared.Lock()
	defer declared.Unlock()
	key := string(verb) + " " + name
	if id, ok := declared.ids[key]; ok {
		return id
	}
	if len(declared.ids) == maxDeclared {
		panic(fmt.Sprintf("ijon: Declare(%q, %q): more than %d declared annotations (declare per name, not per value)", verb, name, maxDeclared))
	}
	if declared.ids == nil {
		declared.ids, declared.all = make(map[string]ID), slices.Clip(injected.Annotations)
	}
	id := ID(len(declared.all))
	a := Annotation{Verb: verb, Name: name, Key: key}
	if len(kind) > 0 {
		a.Kind = kind[0]
	}
	declared.all = append(declared.all, a)
	declared.ids[key] = id
	program.declareProperty(id, a)
	return id
}

// Annotations lists every annotation of the program, indexed by ID. The caller must not modify the list.
func Annotations() []Annotation {
	declared.Lock()
	defer declared.Unlock()
	if declared.all == nil {
		return slices.Clip(injected.Annotations)
	}
	return slices.Clip(declared.all)
}

// isKnown reports whether this process has the annotation.
func isKnown(id ID) bool { return 0 <= id && int(id) < len(Annotations()) }

func describe(id ID) Annotation {
	if int(id) < len(injected.Annotations) {
		return injected.Annotations[id]
	}
	declared.Lock()
	defer declared.Unlock()
	return declared.all[id]
}

// Asserts reports whether the verb states a condition that fails a run unless it holds.
func (v Verb) Asserts() bool { return v == VerbAlways || v == VerbAgree || v == VerbEventually }
