package doc

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/source"
)

// MaxIssue is the longest text that GitHub takes for an issue or a comment. GitHub counts characters, so a limit in
// bytes is safe.
const MaxIssue = 65536

// Markdown returns a report as a comment, or as the summary of a job. It has no path of this machine, and is cut if
// it would exceed [MaxIssue].
func Markdown(r Report) string { return MarkdownWithin(MaxIssue, r) }

// MarkdownWithin is like [Markdown] for a part of a comment, which may have so many bytes.
func MarkdownWithin(limit int, r Report) string {
	m := markdown{hide: source.Machine().Hide}
	if text := joinParagraphs(m.write(r)); len(text) <= limit {
		return text
	}
	return m.fit(limit, r)
}

// Issue is like [Markdown], but always cuts long texts and lists. All of the user's text passes through hide, which
// removes what must not be published.
func Issue(r Report, hide func(string) string) string { return markdown{hide: hide}.fit(MaxIssue, r) }

// leastRoom is the room below which a block would say nothing.
const leastRoom = 256

// fit gives each block less room until a report is within a limit. If it has too many blocks, it loses the last ones.
func (m markdown) fit(limit int, r Report) string {
	for m.room = limit / 4; ; m.room /= 2 {
		paragraphs := m.write(r)
		if text := joinParagraphs(paragraphs); len(text) <= limit {
			return text
		}
		if m.room <= leastRoom {
			return joinParagraphs(firstParagraphs(paragraphs, limit))
		}
	}
}

// firstParagraphs returns as many as fit into a limit, together with those that close the folds and end the text.
func firstParagraphs(paragraphs []string, limit int) (kept []string) {
	const gap = len("\n\n")
	ending := []string{"(The rest is left out, because it is too long for a comment.)"}
	size := len(ending[0]) + gap
	for _, p := range paragraphs {
		opens := strings.HasPrefix(p, foldStart)
		if p == foldEnd { // its size is counted already
			kept, ending = append(kept, p), ending[1:]
			continue
		}
		if size += len(p) + gap; opens {
			size += len(foldEnd) + gap
		}
		if size > limit {
			break
		}
		if kept = append(kept, p); opens {
			ending = slices.Insert(ending, 0, foldEnd)
		}
	}
	return append(kept, ending...)
}

func joinParagraphs(paragraphs []string) string { return strings.Join(paragraphs, "\n\n") + "\n" }

// The beginning and the end of what [Document.Folded] adds.
const (
	foldStart = "<details>"
	foldEnd   = "</details>"
)

type markdown struct {
	hide func(string) string
	room int // as in Document

	sources *source.Finder // of the block in hand
}

// In a report that is cut, these constants bound the user's text, in characters.
const (
	longestTitle    = 200
	longestLine     = 300
	longestSentence = 1000
)

func (m markdown) write(r Report) (paragraphs []string) {
	d := Document{Markdown: true, Detail: MostDetail, room: m.room}
	r(&d)
	for _, b := range d.blocks {
		paragraphs = append(paragraphs, m.paragraphs(b)...)
	}
	return paragraphs
}

func (m markdown) paragraphs(b block) []string {
	m.sources = b.sources
	switch b.kind {
	case gap:
		return nil
	case heading, section:
		return m.prose(b, longestTitle)
	case paragraph, field:
		return m.prose(b, longestSentence)
	case item, fact:
		return []string{"- " + m.join(m.prose(b, longestSentence), "\n- ")}
	case file:
		text := b.text(nil)
		if d := (Document{room: m.room}); !d.Holds(strings.TrimSuffix(text, "\n")) {
			return []string{fmt.Sprintf("(A file of %d bytes is left out, because it is too long for a comment.)", len(text))}
		}
		return []string{quote.Fence(b.lines[0].label, m.hide(text))}
	}
	lines := split(b.text(nil))
	longest := longestLine
	if b.uncut {
		longest = MaxIssue
	}
	for i, line := range lines {
		lines[i] = m.public(line, longest)
	}
	return []string{quote.Fence("text", m.join(lines, "\n"))}
}

// markdownForms is like textForms.
var markdownForms = map[kind]string{section: "## %s%s", field: "**%s** %s", fact: "%s: %s"}

// prose returns the lines of a block, with at most so many characters of each argument.
func (m markdown) prose(b block, most int) (lines []string) {
	escape := func(arg any, text string) string {
		text = m.public(text, most)
		switch arg.(type) {
		case Name:
			return quote.Markdown(text)
		case Words:
			return quote.Words(text)
		case Code, Verbatim:
			return quote.Code(text)
		}
		return quote.Sentence(text)
	}
	for _, l := range b.lines {
		lines = append(lines, fmt.Sprintf(cmp.Or(markdownForms[b.kind], "%[2]s"), l.label, l.render(escape)))
	}
	return lines
}

// public returns a text for a reader on another machine.
func (m markdown) public(text string, most int) string {
	text = source.Public(m.hide(m.sources.ForRepository(text)))
	if m.room == 0 {
		return text
	}
	return quote.Cut(text, min(most, m.room))
}

// join joins as many of the first lines as fit into the room, and a line that counts the others.
func (m markdown) join(lines []string, sep string) string {
	size := 0
	for i, line := range lines {
		size += len(line) + 1
		if 0 < m.room && m.room < size && i > 0 {
			lines = append(lines[:i], fmt.Sprintf("(and %d more)", len(lines)-i))
			break
		}
	}
	return strings.Join(lines, sep)
}
