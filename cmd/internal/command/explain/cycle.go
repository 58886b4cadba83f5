package explain

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Picture is a cycle of transactions, ready to be drawn: a column of boxes, with an arrow from each
// to the next, and from the last to the first. Each text in it is one line without control characters.
type Picture struct {
	Title string
	Boxes []Box
	Width int      // of the longest line in a box, in characters
	Notes []string // sentences
}

// A Box is a transaction.
type Box struct {
	Number        int
	Name, Outcome string // its heading: "#4 at a", "committed (1.204s to 1.207s)"
	Ops           []BoxOp
	Next          wire.Dependency
}

// A BoxOp is a line of a box.
type BoxOp struct {
	Text     string
	Involved bool // in one of the two dependencies of its transaction
}

// dependencies are the kinds of edge, in the order of the legend.
var dependencies = []struct{ kind, meaning string }{
	{"ww", "overwrites it"},
	{"wr", "reads its write"},
	{"rw", "overwrites what it read"},
	{"rt", "begins after it has ended"},
}

// Picture returns the picture of the report's cycle, or nil if there is no cycle.
func (r *Report) Picture() *Picture {
	if r.Cycle == nil || len(r.Cycle.Transactions) == 0 {
		return nil
	}
	all := r.Cycle.Transactions
	p := &Picture{Title: fmt.Sprintf("%s, a cycle of %s", oneLine(r.Cycle.Anomaly), plural.Of(len(all), "transaction"))}
	for i, t := range all {
		b := boxOf(t, all[(i+len(all)-1)%len(all)].Next)
		p.Boxes, p.Width = append(p.Boxes, b), max(p.Width, utf8.RuneCountInString(b.Heading()))
		for _, o := range b.Ops {
			p.Width = max(p.Width, utf8.RuneCountInString(o.Text))
		}
	}
	var legend []string
	for _, d := range dependencies {
		if slices.ContainsFunc(all, func(t wire.Transaction) bool { return t.Next.Kind == d.kind }) {
			legend = append(legend, fmt.Sprintf("%s (%s)", d.meaning, d.kind))
		}
	}
	p.Notes = []string{"Each transaction must precede the next, which " + strings.Join(legend, " or ") + "."}
	if r.OtherCycle {
		p.Notes = append(p.Notes, "This cycle is of another failing run: recording messages and files changes this one.")
	}
	return p
}

func oneLine(text string) string { return quote.Cut(quote.Line(text), widest) }

func boxOf(t wire.Transaction, previous wire.Dependency) Box {
	b := Box{
		Number: t.Number, Name: fmt.Sprintf("#%d at %s", t.Number, oneLine(t.Machine)),
		Outcome: fmt.Sprintf("committed (%.3fs to %.3fs)", t.Began.Seconds(), t.Ended.Seconds()),
		Next:    wire.Dependency{Kind: oneLine(t.Next.Kind), Key: oneLine(t.Next.Key), Why: oneLine(t.Next.Why)},
	}
	if t.Result != wire.Succeeded { // it is in a cycle because others have seen it
		b.Outcome = fmt.Sprintf("took effect unacknowledged (since %.3fs)", t.Began.Seconds())
	}
	for _, o := range t.Ops {
		access := "r"
		if o.Writes {
			access = "w"
		}
		involved := o.Key == previous.Key && strings.HasSuffix(previous.Kind, access) || o.Key == t.Next.Key && strings.HasPrefix(t.Next.Kind, access)
		b.Ops = append(b.Ops, BoxOp{oneLine(o.Text), involved})
	}
	return b
}

// Heading returns the first line of the box.
func (b Box) Heading() string { return b.Name + " " + b.Outcome }
