//go:build go1.26

package scenario

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/fault"
)

// This file parses the steps of version 2 of the language, which is for a harness of nodes.

// The verbs that only nodes have. They are not in the table of moves, from which the search of a cluster draws.
const (
	Deliver   Verb = 100 + iota // the first message of each link arrives
	Lose                        // it is lost
	Duplicate                   // it is sent once more
	Reorder                     // later messages overtake it
	Postpone                    // it is put aside
	Hold                        // the links deliver nothing, and lose nothing
	Release                     // Postpone, Hold and Block end
	Advance                     // the clock of the target runs for By, and the other clocks stand still
	Resume                      // Pause ends
)

// nodeMoves has the syntax of the verbs from Deliver on.
var nodeMoves = [...]fault.Move{
	{Syntax: fault.Syntax{Verb: "deliver", Link: "to", Example: "deliver a to b"}},
	{Syntax: fault.Syntax{Verb: "lose", Link: "to", Example: "lose a to b"}},
	{Syntax: fault.Syntax{Verb: "duplicate", Link: "to", Example: "duplicate a to b"}},
	{Syntax: fault.Syntax{Verb: "reorder", Link: "to", Example: "reorder a to b"}},
	{Syntax: fault.Syntax{Verb: "postpone", Link: "to", Lasts: "for", Example: "postpone a to b for 1s"}},
	{Syntax: fault.Syntax{Verb: "hold", Link: "to", Lasts: "for", Example: "hold a to b for 1s"}},
	{Syntax: fault.Syntax{Verb: "release", Link: "to", Example: "release a to b"}},
	{Syntax: fault.Syntax{Verb: "advance", By: "by", Example: "advance a by 1s"}},
	{Syntax: fault.Syntax{Verb: "resume", Example: "resume a"}},
}

// nodeVerbs are all verbs of version 2.
var nodeVerbs = []Verb{
	Wait, Deliver, Lose, Duplicate, Reorder, Postpone, Hold, Block, Release, Partition, Heal, Advance, Pause, Resume, Kill, PowerCut, Start, Do,
}

// A Call is the Nth write, sync or send of a node after a step. The zero value is no call.
type Call struct {
	Name string // "write", "sync" or "send"
	Nth  int    // from 1
}

var callNames = []string{"write", "sync", "send"}

// otherVersion refuses a word that only the other kind of harness has.
func (p *parser) otherVersion(at Pos, word, instead string) {
	if p.s.OfNodes {
		p.fail(at, "%s is only for clusters of servers, and version %d is for nodes (%s)", word, NodesVersion, instead)
	} else {
		p.fail(at, "%s is only for nodes (%s; the scenario of a harness of nodes begins with %s %d)", word, instead, magic, NodesVersion)
	}
}

// nodeStep reads a step of version 2.
func (p *parser) nodeStep(s *Step) {
	const example = "after 1s: kill a for 1s"
	switch p.word() {
	case "from":
		p.otherVersion(s.Pos, "a window", "write, for example: "+triggerExample)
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
	p.action(&s.Action)
	if s.Verb == Wait && p.atText() {
		p.fail(p.pos(), "the time of a wait is in its cue (write, for example: after 2s: wait)")
	}
	hasOtherEnd := s.Other.Kind != None && s.Other.Kind != Peers
	if s.Target.Kind == Peers && !hasOtherEnd && !p.triggered {
		p.fail(s.Target.Pos, "peers needs a node at the other end of a link, or a trigger (write a name, or for example: block peers to a)")
	}
	for p.take(",") {
		if !p.effect(s) && !p.met(&s.Action) {
			p.crashClause(&s.Action)
		}
	}
}

const triggerExample = "when elected: partition it from peers for 1s"

// nodeTrigger reads a cue that begins with "when", and its colon.
func (p *parser) nodeTrigger(s *Step) {
	p.take("when")
	if word := p.word(); stateWords[word] != Annotation {
		p.otherVersion(p.pos(), "the trigger "+word, "write the name of an annotation")
	}
	s.When = p.trigger()
	p.expect(":", triggerExample)
	if p.word() == "after" {
		p.otherVersion(p.pos(), "a delay after a trigger", "end this step with wait, and begin the next step with after")
	}
	p.triggered = true
}

// messages reads an optional "everything from" or "every KIND from". Without these words, an action applies only to the
// first message of a link.
func (p *parser) messages(a *Action) {
	switch at := p.pos(); {
	case p.take("everything"):
		if a.Verb != Deliver && a.Verb != Lose {
			p.fail(at, "only deliver and lose take everything (write, for example: %s)", a.Verb.move().Example)
		}
		a.Everything = true
		p.expect("from", "deliver everything from a to b")
	case p.take("every"):
		const example = "postpone every MsgApp from a to peers for 2s"
		if a.Verb != Postpone && a.Verb != Lose {
			p.fail(at, "only postpone and lose take every message of a kind (write, for example: %s)", example)
		}
		a.Every = p.name("a kind of message", example)
		p.expect("from", example)
	}
}

// lasts returns the word before the duration of an action, or "" if it can have no duration.
func (a Action) lasts() string {
	if a.Every != "" {
		return "for"
	}
	return a.Verb.move().Lasts
}

// checkNodeTarget refuses the next word unless it begins a target of version 2.
func (p *parser) checkNodeTarget(example string) {
	switch word := p.word(); {
	case word == "it" && !p.triggered:
		p.fail(p.pos(), "it is the node of a trigger, and no trigger comes before it (write the name of a node, or for example: %s)", triggerExample)
	case word == "peer" || word == "whoever":
		p.otherVersion(p.pos(), "the target "+word, "write the name of a node")
	case targetWords[word] == None && !p.atName():
		p.missing("a node, it, peers or all", example)
	}
}

// crashClause reads a clause of a crash after its comma: "losing tail", or a call as in "before 2nd send".
func (p *parser) crashClause(a *Action) {
	const example = "powercut a for 0s, losing tail, before 2nd send"
	at := p.pos()
	switch word := p.word(); {
	case word == "seed" || word == "outage":
		p.otherVersion(at, word+" in a step", "end the line before the comma")
	case word == "losing" && a.Losing != "", word == "before" && a.Before.Nth != 0:
		p.fail(at, "a second %s (keep one)", word)
	case p.take("losing"):
		if a.Verb != PowerCut {
			p.fail(at, "only a power cut can say what it loses (write, for example: %s)", example)
		}
		a.Losing = "tail"
		p.expect(a.Losing, example)
	case p.take("before"):
		if !a.Verb.move().Has(fault.Crashes) {
			p.fail(at, "only kill and powercut can wait for a call (write, for example: %s)", example)
		}
		a.Before = p.call(example)
	default:
		p.missing("losing or before", example+"; names have no commas between them")
	}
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

// clause returns the text that follows the action of a crash, or "".
func (c Call) clause() string {
	if c.Nth == 0 {
		return ""
	}
	return ", before " + ordinal(c.Nth) + " " + c.Name
}

// absent reads the names in the line "without" into a target.
type absent struct{ *Target }

func (a absent) read(l *line, example string) {
	a.Pos = l.pos()
	a.Kind = Named
	(*names)(&a.Names).read(l, example)
}
