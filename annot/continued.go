package annot

import (
	"bytes"
	"go/token"
	"sort"
)

// A joined maps the text of a sidecar whose continued lines are joined back to its file.
type joined struct {
	file  *token.File
	parts []part // by offset
}

// A part is a line of the file, without its indentation.
type part struct {
	at, origin int // the offsets of its first byte in the joined text and in the file
}

// position returns the place in the file of an offset in the joined text.
func (j *joined) position(off int) token.Position {
	if n := sort.Search(len(j.parts), func(i int) bool { return j.parts[i].at > off }); n > 0 {
		off += j.parts[n-1].origin - j.parts[n-1].at
	}
	return j.file.PositionFor(j.file.Pos(off), false)
}

// join replaces the source by a text in which each line that ends in a backslash is joined with the next, and
// returns the lines that are neither blank nor comments. A joined line reads as it did before it was wrapped,
// because the text of an annotation may be its name.
func (p *sidecarParser) join() (lines []span) {
	src := p.src
	text := bytes.Clone(src)
	p.joined = &joined{file: p.file}
	var line span // in text, in which a joined line is followed by unused bytes
	backslash := -1
	unfinished := func() {
		p.fault(p.file.PositionFor(p.file.Pos(backslash), false), "leave it out, or write the rest on the next line",
			"no line follows the backslash")
		lines = append(lines, trim(text, line))
		backslash = -1
	}
	for lo := 0; lo < len(src); {
		raw, _, _ := bytes.Cut(src[lo:], []byte("\n"))
		s := trim(src, span{lo, lo + len(raw)})
		lo += len(raw) + 1
		switch {
		case s.lo == s.hi && backslash >= 0:
			unfinished()
			continue
		case s.lo == s.hi || src[s.lo] == '#':
			continue
		case backslash < 0:
			line = span{s.lo, s.lo}
		}
		p.joined.parts = append(p.joined.parts, part{line.hi, s.lo})
		p.sidecar.firstLines[p.file.Line(p.file.Pos(s.lo))] = p.position(line.lo).Line
		line.hi += copy(text[line.hi:], src[s.lo:s.hi])
		if src[s.hi-1] != '\\' {
			lines = append(lines, trim(text, line))
			backslash = -1
			continue
		}
		backslash = s.hi - 1
		line.hi--
		if end := line.lo + len(bytes.TrimRight(text[line.lo:line.hi], blank)); end < line.hi {
			text[end] = ' '
			line.hi = end + 1
		}
	}
	if backslash >= 0 {
		unfinished()
	}
	p.src = text
	return lines
}

// withBreaks returns a part of the joined text, with a line break wherever the file has one.
func (p *sidecarParser) withBreaks(s span) (text string) {
	for _, next := range p.joined.parts {
		if s.lo < next.at && next.at < s.hi {
			text += p.text(span{s.lo, next.at}) + "\n"
			s.lo = next.at
		}
	}
	return text + p.text(s)
}

// FirstLine returns the number of the line that a line of the file continues, or else its own number.
func (s *Sidecar) FirstLine(line int) int {
	if first, ok := s.firstLines[line]; ok {
		return first
	}
	return line
}
