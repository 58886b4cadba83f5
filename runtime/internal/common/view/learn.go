package view

import (
	"fmt"
	"strconv"
	"strings"
)

// A Learner finds the masks of a client, from simple runs.
type Learner struct {
	Alone    bool   // the cluster has one machine
	Spots    []Spot // that the client's results may have
	Refusals []string

	reports    []*Report // of the runs that have made views
	methods    map[string]*methodHistory
	distrusted bool // the doubted methods have changed the views
	restless   Set  // the paths that have changed by themselves without those methods
}

// A methodHistory counts the calls that have succeeded.
type methodHistory struct {
	calls, effects int
	guess          Guess
}

const leastReads = 3 // calls of a method that only reads

// NoteCall takes a call that has succeeded, and whether a server has written to its disk or sent to another
// one for it.
func (l *Learner) NoteCall(method string, guess Guess, effect bool) {
	if l.methods == nil {
		l.methods = map[string]*methodHistory{}
	}
	if l.methods[method] == nil {
		l.methods[method] = &methodHistory{guess: guess}
	}
	h := l.methods[method]
	h.calls, h.effects = h.calls+1, h.effects+oneIf(effect)
}

// NoteViews takes the report of a simple run, or nil if that has made no views. If the views themselves have
// changed data, it blames the doubted methods, and begins again without them. If that has not helped, they get
// one more chance.
func (l *Learner) NoteViews(r *Report) {
	if r == nil {
		r = new(Report)
	}
	l.Refusals = SetOf(append(l.Refusals, r.Refusals...)).Sorted()
	changed := Set{}
	for _, n := range r.Noise {
		if n.By == Time && (n.Data || n.About || n.Failed || n.Silent) && !l.restless[n.Path] {
			changed[n.Path] = true
		}
	}
	switch _, doubted := l.Reads(); {
	case len(changed) > 0 && len(doubted) > 0:
		l.distrusted, l.reports = true, nil
	case len(changed) > 0 && l.distrusted && l.restless == nil:
		l.distrusted, l.reports, l.restless = false, nil, changed
	default:
		l.reports = append(l.reports, r)
	}
}

// Tries returns how many runs count.
func (l *Learner) Tries() int { return len(l.reports) }

// Runs returns how many of those have got as far as a view.
func (l *Learner) Runs() (n int) {
	for _, r := range l.reports {
		n += oneIf(r.Made != 0)
	}
	return n
}

// Reads returns the methods that have never had an effect. That says little if a method is named like a change, or
// if no method has had an effect, as with a single server that keeps all in memory. Those are also doubted, and
// stay only as long as they change no view.
func (l *Learner) Reads() (all, doubted []string) {
	visible, common := false, false
	for _, h := range l.methods {
		visible, common = visible || h.effects > 0, common || h.calls >= leastReads && 2*h.effects >= h.calls
	}
	reads, doubts := Set{}, Set{}
	for name, h := range l.methods {
		switch {
		case h.guess == NoRead || h.effects > 0 || h.calls < leastReads:
		case h.guess == Likely && visible:
			reads[name] = true
		case (common || l.Alone) && !l.distrusted:
			reads[name], doubts[name] = true, true
		}
	}
	return reads.Sorted(), doubts.Sorted()
}

const preamble = `
# Views do not compare what is masked here. ijongo has learnt this from runs without faults.
# Read it, since a bug that shows in nearly every such run looks like noise, and then commit it.
# You may add and remove lines. To learn it again, delete the file.

`

const unaccepted = "unaccepted  # no search passes until you have read the lines below, and deleted this one\n\n"

// Format returns the file of the masks, with the evidence for each.
func (l *Learner) Format() []byte {
	var lines [][2]string
	reads, _ := l.Reads()
	for _, name := range reads {
		lines = append(lines, [2]string{"read " + name, fmt.Sprintf("none of %d calls wrote to a disk or reached another server", l.methods[name].calls)})
	}
	for _, text := range l.Refusals {
		lines = append(lines, [2]string{"refusal " + strconv.Quote(text), "only some machines said so, in a cluster without data; views then ask the others"})
	}
	masks := l.masks()
	for _, name := range masks.names() {
		lines = append(lines, [2]string{"mask " + name, masks[name]})
	}
	width := 0
	for _, line := range lines {
		if len(line[0]) > width {
			width = len(line[0])
		}
	}
	var b strings.Builder
	b.WriteString(header + "\n" + preamble)
	if len(masks)+len(l.Refusals) > 0 {
		b.WriteString(unaccepted)
	}
	for _, line := range lines {
		fmt.Fprintf(&b, "%-*s  # %s\n", width, line[0], line[1])
	}
	return []byte(strings.TrimRight(b.String(), "\n") + "\n" +
		comment("These methods return data, and are not compared. If one only reads, add the line \"read METHOD\":", l.unread(SetOf(reads))) +
		comment("All other fields are compared. Those runs had these:", l.compared(masks)))
}

// unread returns the methods that look as if they could only read, and have not been shown to.
func (l *Learner) unread(reads Set) []string {
	methods := Set{}
	for name, h := range l.methods {
		if !reads[name] && (h.guess == Likely || h.guess == Unlikely && h.effects == 0) {
			methods[name] = true
		}
	}
	return methods.Sorted()
}

// compared returns the fields of the views that some masks leave.
func (l *Learner) compared(masks evidence) []string {
	fields, leaves, f := Set{}, Set{}, &Filter{Masked: SetOf(masks.names())}
	for _, r := range l.reports {
		for _, field := range r.Fields {
			leaves[field] = true
		}
		for _, s := range r.Filled {
			fields[s.Field] = fields[s.Field] || !f.Covers(&Node{Field: s.Field, Path: s.Path}) && !f.Masked[methodOf(s.Path)]
		}
	}
	for field, isCompared := range fields {
		if !isCompared {
			delete(leaves, field)
		}
	}
	return leaves.Sorted()
}

// comment returns a paragraph with a title and some words, or "" if there are none.
func comment(title string, words []string) string {
	const width = 116
	if len(words) == 0 {
		return ""
	}
	text, line := "\n# "+title+"\n", "#"
	for _, word := range words {
		if len(line)+len(word) > width {
			text, line = text+line+"\n", "#"
		}
		line += " " + word
	}
	return text + line + "\n"
}
