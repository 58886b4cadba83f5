// Package edit inserts text into a Go file without moving anything in it.
//
// No line is added, and after each insertion that is not at the end of a line a
// /*line*/ directive restores line and column, so that traces, vet and the
// compiler point at the user's file:
//
//	if x > 0 { return }
//
//	if x > 0 {c[4097]++;/*line :7:11*/ return }
package edit

import (
	"bytes"
	"fmt"
	"go/token"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Buffer is a file with edits by byte offset. Insertions at one offset keep
// the order in which they were made.
type Buffer struct {
	Src  []byte // the file as it is
	list []edit
}

type edit struct {
	from, to int
	text     string
	deferred bool // text is a defer statement
}

// Insert inserts text at an offset.
func (b *Buffer) Insert(at int, text string) { b.Replace(at, at, text) }

// InsertFirst inserts in front of what was inserted there before.
func (b *Buffer) InsertFirst(at int, text string) {
	b.list = slices.Insert(b.list, 0, b.checked(edit{from: at, to: at, text: text}))
}

// Defer inserts a defer statement at the start of a function.
func (b *Buffer) Defer(at int, stmt string) {
	b.list = append(b.list, b.checked(edit{at, at, stmt + "; ", true}))
}

// Replace puts text in place of what is between two offsets.
func (b *Buffer) Replace(from, to int, text string) {
	b.list = append(b.list, b.checked(edit{from: from, to: to, text: text}))
}

// Cut returns the text between two offsets with the edits in it, and forgets those edits. The caller can then
// replace that part of the file, and insert the text elsewhere.
func (b *Buffer) Cut(from, to int) string {
	part := Buffer{Src: b.Src[:to]}
	b.list = slices.DeleteFunc(b.list, func(e edit) bool {
		inside := from <= e.from && e.to <= to
		if inside {
			part.list = append(part.list, e)
		}
		return inside
	})
	return string(part.Bytes(nil)[from:])
}

// Excerpt returns the expression between two offsets with the edits in it, for use elsewhere in the file. It keeps its
// positions there.
func (b *Buffer) Excerpt(tok *token.File, from, to int) string {
	part := Buffer{Src: b.Src[:to]}
	for _, e := range b.list {
		isBeside := e.isStatement() && (e.to == from || e.from == to)
		if from <= e.from && e.to <= to && !isBeside {
			part.list = append(part.list, e)
		}
	}
	return b.restore(tok, from) + string(part.Bytes(tok)[from:])
}

func (b *Buffer) checked(e edit) edit {
	if e.from < 0 || e.to < e.from || len(b.Src) < e.to {
		panic(fmt.Sprintf("edit: %d to %d in a file of %d bytes", e.from, e.to, len(b.Src)))
	}
	return e
}

// Grow makes room for n more edits.
func (b *Buffer) Grow(n int) { b.list = slices.Grow(b.list, n) }

// Offsets are those that have been edited.
func (b *Buffer) Offsets() []int {
	return ordered.Map(b.list, func(e edit) int { return e.from })
}

// Edited reports whether there are edits.
func (b *Buffer) Edited() bool { return len(b.list) > 0 }

// Bytes is the file with the edits made, in which everything is where it was
// according to tok. Without tok there are no line directives.
func (b *Buffer) Bytes(tok *token.File) []byte {
	slices.SortStableFunc(b.list, ordered.By(func(x edit) int { return x.from }))
	b.list = joinDeferred(b.list)
	const directive = len("/*line :1234:56*/")
	size := len(b.Src)
	for _, e := range b.list {
		size += len(e.text) + directive
	}
	out := bytes.NewBuffer(make([]byte, 0, size))
	at := 0
	for i, e := range b.list {
		if e.from < at {
			panic(fmt.Sprintf("edit: edits overlap at %d", e.from))
		}
		out.Write(b.Src[at:e.from])
		out.WriteString(e.text)
		at = e.to
		if next := i + 1; next < len(b.list) && b.list[next].from <= at {
			continue
		}
		if tok != nil && !endsLine(b.Src[at:]) {
			out.WriteString(b.restore(tok, at))
		}
	}
	out.Write(b.Src[at:])
	return out.Bytes()
}

// joinDeferred makes one defer statement of several at one place:
//
//	defer f(); defer g();  becomes  defer func() { defer f(); defer g(); }();
//
// They run in the same order, and each whatever another one does. In a function
// with many returns the compiler keeps a list of what is deferred, for several;
// in one that has a single return it does not need the list.
func joinDeferred(list []edit) []edit {
	out := list[:0]
	for i := 0; i < len(list); {
		e := list[i]
		n := 1
		for i+n < len(list) && e.deferred && list[i+n].deferred && list[i+n].from == e.from {
			e.text += list[i+n].text
			n++
		}
		if n > 1 {
			e.text = "defer func() { " + e.text + "}(); "
		}
		out = append(out, e)
		i += n
	}
	return out
}

// endsLine reports whether nothing follows on the line that has a position.
func endsLine(rest []byte) bool {
	rest = bytes.TrimLeft(rest, " \t\r")
	return len(rest) == 0 || rest[0] == '\n' || bytes.HasPrefix(rest, []byte("//"))
}

// restore is the directive that gives the byte at an offset its position back.
// The file may have line directives of its own.
func (b *Buffer) restore(tok *token.File, offset int) string {
	p := tok.PositionFor(tok.Pos(offset), true)
	if p.Column != 0 {
		return "/*line :" + strconv.Itoa(p.Line) + ":" + strconv.Itoa(p.Column) + "*/"
	}
	return fmt.Sprintf("/*line %s:%d*/", b.spelled(tok, offset), p.Line)
}

// spelled is the file name of the line directive that governs the offset, as
// the user wrote it: a directive without a column needs the name again, and
// without a name it takes away the one before.
func (b *Buffer) spelled(tok *token.File, offset int) string {
	for at := offset; at > 0; {
		i := max(bytes.LastIndex(b.Src[:at], []byte("//line ")), bytes.LastIndex(b.Src[:at], []byte("/*line ")))
		if i < 0 {
			break
		}
		text := b.Src[i+len("//line "):]
		if end := bytes.IndexAny(text, "\r\n*"); end >= 0 {
			text = text[:end]
		}
		if colon := bytes.LastIndexByte(text, ':'); colon >= 0 {
			return string(text[:colon])
		}
		at = i
	}
	return tok.Name()
}
