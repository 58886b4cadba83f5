//go:build go1.27

package scenario

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
)

// A Lie says which messages of a faulty node an action takes, and what it makes of them. In
//
//	change Block.view by -1 in every Propose from c to a
//
// it has the words between the verb and "from".
type Lie struct {
	Kind  string // of the messages; "" stands for all, and only in a Withhold
	Every bool   // the lie lasts; otherwise it takes one message of each link

	Field string // a path such as "Votes[1].Round", for Change, Omit and Repeat
	By    int64  // what a Change adds, unless it has To
	To    string // the new value of a Change: ToZero, ToMax, ToMin or ToEarlier
	Nth   int    // which earlier value or message it is, counted from 1 for the latest
	As    string // the node that Impersonate names as the sender

	IsMissing bool // the Change adds a field of protobuf that the message lacks, and begins with its zero value
}

// The values of [Lie.To].
const (
	ToZero    = "zero"
	ToMax     = "max"
	ToMin     = "min"
	ToEarlier = "earlier"
)

// missing comes before the field of a lie with [Lie.IsMissing].
const missing = "missing"

// maxEarlier bounds [Lie.Nth].
const maxEarlier = 64

// IsLie reports whether the verb is one that only a faulty node can take.
func (v Verb) IsLie() bool { return v >= firstNodeVerb && nemesis.Verb(v-firstNodeVerb).IsLie() }

// Subject returns the kind of message and the field on which a lie acts, as in "Propose.Block.view".
func (l Lie) Subject() string {
	if l.Field == "" {
		return l.Kind
	}
	return l.Kind + "." + l.Field
}

var fieldPath = regexp.MustCompile(`^[\pL_][\pL\pN_]*(\.[\pL_][\pL\pN_]*|\[\d{1,9}\])*$`)

// lie reads the words of a lie up to its sender.
func (p *parser) lie(a *Action) {
	l := &a.Lie
	example := a.Verb.move().Example
	switch a.Verb {
	case Change, Omit, Repeat:
		at := p.pos()
		l.Field = p.name("a field", example)
		if a.Verb == Change && l.Field == missing && p.word() != "by" && p.word() != "to" {
			l.IsMissing = true
			at = p.pos()
			l.Field = p.name("a field", example)
		}
		if !fieldPath.MatchString(l.Field) {
			p.fail(at, "%q is no field (write names and positions, such as Votes[1].Round)", shorten(l.Field))
		}
		if a.Verb == Repeat && !strings.HasSuffix(l.Field, "]") {
			p.fail(at, "only an element can be repeated (write, for example: %s)", example)
		}
		if a.Verb == Change {
			p.newValue(l, example)
		}
		p.expect("in", example)
	case Impersonate:
		l.As = p.name("a node", example)
		p.expect("in", example)
	case Replay, Forward:
		l.Nth = p.nthOf("latest", example)
	}
	actsAtOnce := a.Verb == Replay || a.Verb == Forward
	if a.Verb == Withhold && p.take("everything") {
		l.Every = true
	} else {
		l.Every = !actsAtOnce && p.take("every")
		l.Kind = p.name("a kind of message", example)
	}
	p.expect("from", example)
}

// newValue reads what a field becomes, such as "by -1" or "to 2nd earlier".
func (p *parser) newValue(l *Lie, example string) {
	switch {
	case p.take("by"):
		by, err := strconv.ParseInt(p.word(), 10, 64)
		if err != nil || by == 0 {
			p.missing("a number other than 0", example)
		}
		l.By = by
		p.take(p.word())
	case !p.take("to"):
		p.missing(`"by" or "to"`, example)
	case slices.Contains([]string{ToZero, ToMax, ToMin}, p.word()):
		l.To = p.word()
		p.take(l.To)
	case p.word() == ToEarlier || len(p.tokens) > 1 && p.tokens[1].text == ToEarlier:
		l.To = ToEarlier
		l.Nth = p.nthOf(ToEarlier, "change Hash to 2nd earlier in Vote from c to a")
	default:
		p.missing("zero, max, min or earlier", "change Round to zero in Vote from c to a")
	}
}

// nthOf reads a word such as "latest", with an optional count before it.
func (p *parser) nthOf(word, example string) int {
	nth := 1
	if strings.ContainsAny(p.word(), "0123456789") {
		nth = p.ordinal(maxEarlier, example)
	}
	p.expect(word, example)
	return nth
}

// words returns a lie as it is written after its verb.
func (l Lie) words(v Verb) (words []string) {
	counted := func(word string) string {
		if l.Nth > 1 {
			return ordinal(l.Nth) + " " + word
		}
		return word
	}
	switch {
	case v == Change && l.To == "":
		words = []string{quote(l.Field), "by", strconv.FormatInt(l.By, 10), "in"}
	case v == Change:
		words = []string{quote(l.Field), "to", counted(l.To), "in"}
	case v == Omit, v == Repeat:
		words = []string{quote(l.Field), "in"}
	case v == Impersonate:
		words = []string{quote(l.As), "in"}
	case v == Replay, v == Forward:
		words = []string{counted("latest")}
	}
	if l.IsMissing {
		words = slices.Insert(words, 0, missing)
	}
	kind := quote(l.Kind)
	if strings.HasPrefix(kind, "every") {
		kind = strconv.Quote(l.Kind)
	}
	switch {
	case l.Kind == "":
		kind = "everything"
	case l.Every:
		kind = "every " + kind
	}
	return append(words, kind, "from")
}
