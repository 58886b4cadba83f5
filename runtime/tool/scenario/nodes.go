//go:build go1.27

package scenario

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
)

// This file parses the steps of a scenario for nodes. A step consists of an
// optional cue that says when it happens, an action, and clauses that each follow a comma:
//
//	after 1s: powercut a for 2s, losing tail, before 2nd send
//
// p.word peeks at the next word, and p.take consumes it. p.fail keeps only the first error and discards the rest of the
// line, so a function need not return after calling it.

// firstNodeVerb is above all verbs of clusters, which are indexes into fault.Actions. The verbs of nodes stay out of
// that table, because the search of a cluster draws from it.
const firstNodeVerb Verb = 100

// The verbs that only nodes have, as far as other packages name them. Package nemesis documents them all.
const (
	Deliver     = firstNodeVerb + Verb(nemesis.Deliver)
	Lose        = firstNodeVerb + Verb(nemesis.Lose)
	Duplicate   = firstNodeVerb + Verb(nemesis.Duplicate)
	Reorder     = firstNodeVerb + Verb(nemesis.Reorder)
	Postpone    = firstNodeVerb + Verb(nemesis.Postpone)
	Hold        = firstNodeVerb + Verb(nemesis.Hold)
	Release     = firstNodeVerb + Verb(nemesis.Release)
	Advance     = firstNodeVerb + Verb(nemesis.Advance)
	Resume      = firstNodeVerb + Verb(nemesis.Resume)
	Stall       = firstNodeVerb + Verb(nemesis.Stall)
	Fail        = firstNodeVerb + Verb(nemesis.Fail)
	Change      = firstNodeVerb + Verb(nemesis.Change)
	Omit        = firstNodeVerb + Verb(nemesis.Omit)
	Repeat      = firstNodeVerb + Verb(nemesis.Repeat)
	Withhold    = firstNodeVerb + Verb(nemesis.Withhold)
	Replay      = firstNodeVerb + Verb(nemesis.Replay)
	Forward     = firstNodeVerb + Verb(nemesis.Forward)
	Impersonate = firstNodeVerb + Verb(nemesis.Impersonate)
)

// nodeActions has the syntax of the verbs that only nodes have.
var nodeActions = func() (all [nemesis.Verbs]fault.Action) {
	for v := range nemesis.Verbs {
		all[v].Syntax = v.Row().Syntax
	}
	return all
}()

// ofNemesis has the result of VerbOf for each verb.
var ofNemesis = func() (all [nemesis.Verbs]Verb) {
	for v := range nemesis.Verbs {
		all[v] = firstNodeVerb + Verb(v)
		if i := slices.IndexFunc(fault.Actions[:], func(a fault.Action) bool { return a.Verb == v.Word() }); i >= 0 {
			all[v] = Verb(i)
		}
	}
	return all
}()

// VerbOf returns the verb with which a scenario writes a step of nodes.
func VerbOf(v nemesis.Verb) Verb { return ofNemesis[v] }

// Nemesis is the inverse of [VerbOf]. It returns [nemesis.Kill] for a power cut too, and [nemesis.Nothing] for a verb that
// only clusters have.
func (v Verb) Nemesis() nemesis.Verb {
	if v == PowerCut {
		return nemesis.Kill
	}
	return nemesis.Verb(max(slices.Index(ofNemesis[:], v), 0))
}

// nodeVerbs are all verbs of nodes.
var nodeVerbs = func() (all []Verb) {
	for v := range nemesis.Verbs {
		if v.Word() != "" {
			all = append(all, VerbOf(v))
		}
		if v == nemesis.Kill {
			all = append(all, PowerCut)
		}
	}
	return all
}()

// A Call is the Nth write, sync or send of a node after a step. The zero value is no call.
type Call struct {
	Name string // "write", "sync" or "send"
	Nth  int    // from 1
}

var callNames = []string{"write", "sync", "send"}

// failWrongEngine reports an error for a word that belongs to the other engine. The text instead
// tells the user what to write.
func (p *parser) failWrongEngine(at Pos, word, instead string) { p.fail(at, p.foreign, word, instead) }

// nodeStep reads a step of nodes.
func (p *parser) nodeStep(s *Step) {
	p.nodeCue(s)
	p.action(&s.Action)
	if s.Verb == Wait && p.atText() {
		p.fail(p.pos(), "the time of a wait is in its cue (write, for example: after 2s: wait)")
	}
	if s.Verb.IsLie() && p.word() == "for" {
		p.fail(p.pos(), "only a lie in every message has a duration (write, for example: %s)", Withhold.move().Example)
	}
	// "peers" is relative to a node, which is at the other end of the link or comes from a trigger.
	hasOtherEnd := s.Other.Kind != None && s.Other.Kind != Peers
	peersAreDefined := hasOtherEnd || p.triggered
	if s.Target.Kind == Peers && !peersAreDefined {
		p.fail(s.Target.Pos, "peers needs a node at the other end of a link, or a trigger (write a name, or for example: block peers to a)")
	}
	for p.take(",") {
		p.nodeClause(s)
	}
}

// nodeCue reads the cue of a step and its colon. A step without a cue follows the previous step at once.
func (p *parser) nodeCue(s *Step) {
	const example = "after 1s: kill a for 1s"
	switch p.word() {
	case "from":
		p.failWrongEngine(s.Pos, "a window", "write, for example: "+triggerExample)
	case "when":
		p.nodeTrigger(s)
	case "at", "after":
		if p.triggered && p.word() == "at" {
			p.fail(s.Pos, "the time of a step after a trigger is not known in advance (write after in place of at)")
		}
		p.cue(s)
		p.expect(":", example)
	default:
		s.AtOnce = true
		s.Relative = true
	}
}

const triggerExample = "when elected: partition it from peers for 1s"

// nodeTrigger reads a cue that begins with "when", and its colon.
func (p *parser) nodeTrigger(s *Step) {
	p.take("when")
	word := p.word()
	if _, isClusterTrigger := stateWords[word]; isClusterTrigger { // such as "func" or "syscall"
		p.failWrongEngine(p.pos(), "the trigger "+word, "write the name of an annotation")
	}
	s.When = p.trigger()
	p.expect(":", triggerExample)
	if p.word() == "after" {
		p.failWrongEngine(p.pos(), "a delay after a trigger", "end this step with wait, and begin the next step with after")
	}
	p.triggered = true
}

// operations are what a goroutine does at a state of kind [Code].
var operations = []string{"lock", "unlock", "send", "receive", "select", "close", "atomic", "sync.Map", "trylock", "go", "write", "fileop"}

// codeState reads the rest of a state of kind [Code], if the name that has been read begins one. The first word is
// not reserved, so an annotation can have that name.
func (p *parser) codeState(s *State) {
	const example = "when lock in kv.(*Log).Append: delay it by 20ms"
	switch {
	case s.Name == "callback" && p.atName():
		s.Kind = Code
		s.Name += " " + p.name("a callback", example)
	case p.take("in"):
		if !slices.Contains(operations, s.Name) {
			p.fail(s.Pos, "unknown operation %q (write one of %s)", shorten(s.Name), strings.Join(operations, ", "))
		}
		s.Kind = Code
		s.Name += " in " + p.name("a function", example)
	}
}

// formatCode returns the name of a state of kind [Code] as it is written.
func formatCode(name string) string {
	if callback, ok := strings.CutPrefix(name, "callback "); ok {
		return "callback " + quote(callback)
	}
	operation, function, _ := strings.Cut(name, " in ")
	return operation + " in " + quote(function)
}

// whichMessages reads an optional "everything from" or "every KIND from". Without these words, an action applies only
// to the first message of a link.
func (p *parser) whichMessages(a *Action) {
	at := p.pos()
	switch p.word() {
	case "everything":
		p.take("everything")
		if a.Verb != Deliver && a.Verb != Lose {
			p.fail(at, "only deliver and lose take everything (write, for example: %s)", a.Verb.move().Example)
		}
		a.Everything = true
		p.expect("from", "deliver everything from a to b")
	case "every":
		p.take("every")
		const example = "postpone every MsgApp from a to peers for 2s"
		if a.Verb != Postpone && a.Verb != Lose {
			p.fail(at, "only postpone and lose take every message of a kind (write, for example: %s)", example)
		}
		a.Every = p.name("a kind of message", example)
		p.expect("from", example)
	}
}

// durationWord returns the word before the duration of an action, such as "for", or "" if it can have no duration.
func (a Action) durationWord() string {
	if a.Every != "" || a.Lie.Every { // "lose every MsgApp" has a duration, although a plain "lose" has none
		return "for"
	}
	return a.Verb.move().Lasts
}

// checkNodeTarget refuses the next word unless it begins a target of nodes.
func (p *parser) checkNodeTarget(example string) {
	word := p.word()
	_, isTargetWord := targetWords[word]
	switch {
	case word == "it" && !p.triggered:
		p.fail(p.pos(), "it is the node of a trigger, and no trigger comes before it (write the name of a node, or for example: %s)", triggerExample)
	case word == "peer" || word == "whoever":
		p.failWrongEngine(p.pos(), "the target "+word, "write the name of a node")
	case !isTargetWord && !p.atName():
		p.missing("a node, it, peers or all", example)
	}
}

const crashExample = "powercut a for 0s, losing tail, before 2nd send"

// nodeClause reads one clause of a step, after its comma.
func (p *parser) nodeClause(s *Step) {
	switch word := p.word(); word {
	case "met":
		p.met(&s.Action)
	case "losing":
		p.nodeLosing(&s.Action)
	case "before":
		p.beforeCall(&s.Action)
	case "seed", "outage":
		p.failWrongEngine(p.pos(), word+" in a step", "end the line before the comma")
	default:
		isEffect := p.effect(s) // reads a clause such as "was ready"
		if !isEffect {
			p.missing("losing or before", crashExample+"; names have no commas between them")
		}
	}
}

// nodeLosing reads what a power cut loses: "losing some", "losing tail", or the "writes" or the "tail" of one file.
func (p *parser) nodeLosing(a *Action) {
	if a.Losing != "" {
		p.fail(p.pos(), "a second losing (keep one)")
	} else if a.Verb != PowerCut {
		p.fail(p.pos(), "only a power cut can say what it loses (write, for example: %s)", crashExample)
	}
	p.take("losing")
	a.Losing = p.word()
	if !p.take("tail") && !p.take("writes") && !p.take("some") {
		p.missing("tail, some, or writes of a file", crashExample)
	}
	if a.Losing == "writes" || a.Losing == "tail" && p.word() == "of" {
		const example = "powercut a, losing writes of wal"
		p.expect("of", example)
		a.LosingOf = p.text("the name of a file", example)
	}
}

// beforeCall reads a clause such as "before 2nd send", which makes a crash wait for that call.
func (p *parser) beforeCall(a *Action) {
	if a.Before.Nth != 0 {
		p.fail(p.pos(), "a second before (keep one)")
	} else if !a.Verb.move().Has(fault.Crashes) {
		p.fail(p.pos(), "only kill and powercut can wait for a call (write, for example: %s)", crashExample)
	}
	p.take("before")
	a.Before = p.call(crashExample)
}

// call reads "2nd send", or "send" for the first.
func (p *parser) call(example string) Call {
	c := Call{Nth: 1}
	if strings.ContainsAny(p.word(), "0123456789") {
		c.Nth = p.ordinal(maxNth, example)
	}
	c.Name = p.word()
	if !slices.Contains(callNames, c.Name) {
		p.missing("one of "+strings.Join(callNames, ", "), example)
	}
	p.take(c.Name)
	return c
}

// clause returns a text such as ", before 2nd send", or "" for the zero Call.
func (c Call) clause() string {
	if c.Nth == 0 {
		return ""
	}
	return ", before " + ordinal(c.Nth) + " " + c.Name
}

// A withoutLine reads a line of the header such as "without b c", and stores the names in its Target.
type withoutLine struct{ *Target }

func (w withoutLine) read(l *line, example string) {
	w.Pos = l.pos()
	w.Kind = Named
	(*names)(&w.Names).read(l, example)
}
