package view

import (
	"fmt"
	"strings"
)

// A Learner finds the masks of a client, from simple runs. The zero value has seen none.
type Learner struct {
	Runs int // that have made views

	fields  map[string]*fieldHistory
	methods map[string]*methodHistory
	leaves  Set // the fields that have a value of their own
}

// A fieldHistory counts runs. A counter that is zero all the time cannot differ, so only the runs in which
// a field has a value say anything about it.
type fieldHistory struct {
	filled, differed int
	first            Noise
}

// A methodHistory counts the calls that have succeeded.
type methodHistory struct {
	calls, effects int
	mayRead        bool
}

const (
	leastNoisyRuns = 2 // of a field that is noise, which differs in three quarters of its runs or more
	leastReads     = 3 // calls of a method that only reads
)

// NoteCall takes a call that has succeeded, and whether a server has written to its disk or sent to another
// one for it.
func (l *Learner) NoteCall(method string, mayRead, effect bool) {
	if l.methods == nil {
		l.methods = map[string]*methodHistory{}
	}
	if l.methods[method] == nil {
		l.methods[method] = &methodHistory{mayRead: mayRead}
	}
	h := l.methods[method]
	h.calls, h.effects = h.calls+1, h.effects+oneIf(effect)
}

// NoteViews takes the report of a simple run.
func (l *Learner) NoteViews(r *Report) {
	if l.fields == nil {
		l.fields, l.leaves = map[string]*fieldHistory{}, Set{}
	}
	for _, field := range r.Fields {
		l.leaves[field] = true
	}
	filled, noisy := SetOf(r.Filled), map[string]Noise{}
	for _, n := range r.Noise {
		if _, seen := noisy[n.Field()]; !seen && (!n.Data || n.By == Time) {
			filled[n.Field()], noisy[n.Field()] = true, n
		}
	}
	for field := range filled {
		if l.fields[field] == nil {
			l.fields[field] = new(fieldHistory)
		}
		h := l.fields[field]
		h.filled++
		if n, differs := noisy[field]; differs {
			if h.differed++; h.differed == 1 {
				h.first = n
			}
		}
	}
	l.Runs += oneIf(r.Made != 0)
}

// Reads returns the methods that have never had an effect. If no method has had one, as with a single
// server that keeps all in memory, that says nothing.
func (l *Learner) Reads() []string {
	reads, visible := Set{}, false
	for name, h := range l.methods {
		if visible = visible || h.effects > 0; h.mayRead && h.effects == 0 && h.calls >= leastReads {
			reads[name] = true
		}
	}
	if !visible {
		return nil
	}
	return reads.Sorted()
}

const preamble = `
# Views do not compare what is masked here. ijongo has learnt this from runs without faults.
# Read it, since a bug that shows in nearly every such run looks like noise, and then commit it.
# You may add and remove lines. To learn it again, delete the file.

`

// reasons completes "it differs", by the name of a change.
var reasons = map[Change]string{
	Time: "over time", Machines: "between machines", Leader: "with the leader", Rolling: "after a restart", Stop: "after a restart",
	Kill: "after a kill", PowerCut: "after a power cut",
}

// Format returns the file of the masks, with the evidence for each.
func (l *Learner) Format() []byte {
	var lines [][2]string
	for _, name := range l.Reads() {
		lines = append(lines, [2]string{"read " + name, fmt.Sprintf("none of %d calls wrote to a disk or reached another server", l.methods[name].calls)})
	}
	noisy := Set{}
	for field, h := range l.fields {
		if h.differed >= leastNoisyRuns && 4*h.differed >= 3*h.filled {
			noisy[field] = true
		}
	}
	for _, field := range noisy.Sorted() {
		h := l.fields[field]
		lines = append(lines, [2]string{"mask " + field,
			fmt.Sprintf("differed in %d of %d runs; %s: %.30s, then %.30s", h.differed, h.filled, reasons[h.first.By], h.first.Was, h.first.Is)})
	}
	width := 0
	for _, line := range lines {
		if len(line[0]) > width {
			width = len(line[0])
		}
	}
	var b strings.Builder
	b.WriteString(header + "\n" + preamble)
	for _, line := range lines {
		fmt.Fprintf(&b, "%-*s  # %s\n", width, line[0], line[1])
	}
	var compared []string
	for _, field := range l.leaves.Sorted() {
		if !noisy[field] {
			compared = append(compared, field)
		}
	}
	return []byte(strings.TrimRight(b.String(), "\n") + "\n" +
		comment("These methods return data, and are not compared. If one only reads, add the line \"read METHOD\":", l.doubtful()) +
		comment("All other fields are compared. Those runs had these:", compared))
}

// doubtful returns the methods that look as if they could only read, and have not been shown to.
func (l *Learner) doubtful() []string {
	methods, reads := Set{}, SetOf(l.Reads())
	for name, h := range l.methods {
		if h.mayRead && !reads[name] {
			methods[name] = true
		}
	}
	return methods.Sorted()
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
