package annot

import (
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Verb is the kind of an annotation.
type Verb string

// The verbs.
const (
	Max         Verb = "max"
	Min         Verb = "min"
	Set         Verb = "set"
	Inc         Verb = "inc"
	State       Verb = "state"
	Action      Verb = "action"
	Ctx         Verb = "ctx"
	Xor         Verb = "xor"
	Dist        Verb = "dist"
	Cmp         Verb = "cmp"
	Bits        Verb = "bits"
	StrDist     Verb = "strdist"
	StackMax    Verb = "stackmax"
	StackMin    Verb = "stackmin"
	Cover       Verb = "cover"
	Always      Verb = "always"
	Agree       Verb = "agree"
	Eventually  Verb = "eventually"
	Fulfill     Verb = "fulfill"
	Waive       Verb = "waive"
	Sometimes   Verb = "sometimes"
	Maybe       Verb = "maybe"
	Reachable   Verb = "reachable"
	Unreachable Verb = "unreachable"
	Buggify     Verb = "buggify"
	Group       Verb = "group"
	Point       Verb = "point"
	Cross       Verb = "cross"
	Trans       Verb = "trans"
	Seq         Verb = "seq"
	Off         Verb = "off"
	On          Verb = "on"
	Skip        Verb = "skip"
)

// many is the upper bound of arguments of a verb that takes a tuple.
const many = 1 << 30

// A verbRule is the shape of a verb.
type verbRule struct {
	verb     Verb
	form     string // what follows the verb, for hints
	min, max int    // number of arguments; 0, 0 means a name alone
	keyed    string // why it takes no clause by; empty when it takes one
	meaning  string // for the manual
}

const (
	byName  = "it is reported by name alone"
	byStack = "it has a slot for each call stack"
	byRun   = "it holds for the run"
	byGroup = "its group has it"
)

var verbs = []verbRule{
	{Max, "[NAME =] X", 1, 1, "", "keeps the run with the largest X, an integer or float"},
	{Min, "[NAME =] X", 1, 1, "", "keeps the run with the smallest X, an integer or float"},
	{Set, "[NAME =] X {, Y}", 1, many, "", "counts each new combination of the values as progress"},
	{Inc, "[NAME =] X {, Y}", 1, many, "", "is like `set`, and also distinguishes how often a combination occurs"},
	{State, "[NAME =] X {, Y}", 1, many, "", "counts each new transition from one state to the next as progress"},
	{Action, "[NAME =] X", 1, 1, "", "says what causes the next transition of a `state`"},
	{Ctx, "X", 1, 1, byRun, "mixes X into every `set` and `inc` until the block ends"},
	{Xor, "X", 1, 1, byRun, "mixes X into every `set` and `inc` until the same X occurs again"},
	{Dist, "[NAME =] A, B", 2, 2, "", "keeps the run with the smallest distance between two numbers"},
	{Cmp, "[NAME =] A, B", 2, 2, "", "keeps the run in which A and B differ in the fewest bits"},
	{Bits, "[NAME =] X", 1, 1, "", "keeps the run in which X has the most leading zero bits"},
	{StrDist, "[NAME =] A, B", 2, 2, "", "keeps the run in which A and B have the longest common prefix"},
	{StackMax, "[NAME =] X", 1, 1, byStack, "is like `max`, with a record for each call stack"},
	{StackMin, "[NAME =] X", 1, 1, byStack, "is like `min`, with a record for each call stack"},
	{Cover, "NAME [= X {, Y}]", 1, probe.MaxValues, byName, "names a place in the code, which reports count and at which the search injects faults. Only [suspicions](suspicions.md) see the values"},
	{Always, "[NAME =] COND", 1, 1, byName, "fails the run if COND is false, and shows the operands of COND"},
	{Agree, "[NAME =] X {, Y}", 1, many, "", "fails the run if X has two values for the same `by` key, and shows both"},
	{Eventually, "NAME ; within DURATION", 0, 0, "", "opens an obligation: the run fails unless a `fulfill` follows in time"},
	{Fulfill, "NAME", 0, 0, "", "meets the obligations of that name and key"},
	{Waive, "NAME", 0, 0, "", "cancels this machine's obligations of that name"},
	{Sometimes, "[NAME =] COND", 1, 1, byName, "is covered when COND has been true in some run"},
	{Maybe, "[NAME =] COND", 1, 1, byName, "is covered when COND has been seen both true and false"},
	{Reachable, "NAME", 0, 0, byName, "is covered when some run has reached it"},
	{Unreachable, "NAME", 0, 0, byName, "fails the run that reaches it"},
	{Buggify, "NAME: X = V {, W}, or above an if NAME: true or NAME: false", 1, many, byName, "assigns one of the values to X in some runs. Above an `if`, `NAME: true` or `NAME: false` decides the condition"},
	{Group, "G", 0, 0, "", "declares a covergroup, which samples its points at the same moment"},
	{Point, "[G.]P = X", 1, 1, "", "divides the values of X into bins"},
	{Cross, "[[G.]C =] P*Q {*R}", 1, 1, byGroup, "has a bin for each combination of the bins of its points"},
	{Trans, "[G.]P: all, or [G.]P: A=>B {, C=>D}", 1, 1, "", "has a bin for each change of P between two samples, or with `P: A=>B {, C=>D}` for the listed changes"},
	{Seq, "[G.]S: EV ~> EV {=> EV}", 1, 1, byGroup, "has a bin for each stage of a sequence of conditions. Without a group it is a [suspicion](suspicions.md), a sequence of places"},
	{Off, "alone", 0, 0, "", "excludes the code up to the next `on`, or to the end of the block"},
	{On, "alone", 0, 0, "", "ends an `off`"},
	{Skip, "alone", 0, 0, "", "excludes a function or a file"},
}

// refuses says why the verb takes no clause that is for every other verb; it
// is empty when the verb takes it.
func (r *verbRule) refuses(clause string) string {
	switch {
	case clause == "by":
		return r.keyed
	case clause == "at" && r.verb.member():
		return "it is evaluated where its group is sampled"
	case clause == "if" && (r.verb == Cross || r.verb == Seq):
		return "its group and points have it"
	}
	return ""
}

// Control reports whether v says where to instrument and is no annotation.
func (v Verb) Control() bool { return v == Off || v == On || v == Skip }

// member reports whether a directive of verb v belongs to a group, unless it is a suspicion.
func (v Verb) member() bool { return v == Point || v == Cross || v == Trans || v == Seq }

// nameless reports whether a verb has nothing to be reported by: X = Y after
// it would look like an assignment and be one of a name that nobody sees.
func (v Verb) nameless() bool { return v == Ctx || v == Xor }

// findVerb returns nil for a verb that the language does not have.
func findVerb(name string) *verbRule {
	for i := range verbs {
		if string(verbs[i].verb) == name {
			return &verbs[i]
		}
	}
	return nil
}

// verbNames lists the verbs of the language.
func verbNames() []string {
	return ordered.Map(verbs, func(r verbRule) string { return string(r.verb) })
}
