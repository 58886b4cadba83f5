package quote

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// Terminal returns s with Go escapes in place of all that a terminal would
// act on: control characters other than tab and newline, marks that reorder
// text, and invalid UTF-8. What package json has encoded keeps its meaning.
func Terminal(s string) string {
	at, size := indexControl(s)
	if size == 0 {
		return s
	}
	var b strings.Builder
	for size > 0 {
		b.WriteString(s[:at])
		b.WriteString(escape(s[at : at+size]))
		s = s[at+size:]
		at, size = indexControl(s)
	}
	b.WriteString(s)
	return b.String()
}

// Line is like [Terminal] but also escapes tabs and newlines, for text that
// is part of a heading or of a table.
func Line(s string) string { return oneLine.Replace(Terminal(s)) }

var oneLine = strings.NewReplacer("\n", `\n`, "\t", `\t`)

// Cut returns the first n characters of s, and an ellipsis if there are more.
func Cut(s string, n int) string {
	if runes := []rune(s); len(runes) > n {
		return string(runes[:n]) + "…"
	}
	return s
}

// indexControl returns the offset and the size of the first character that
// Terminal escapes, or len(s) and 0.
func indexControl(s string) (at, size int) {
	for ; at < len(s); at += size {
		var r rune
		r, size = utf8.DecodeRuneInString(s[at:])
		switch {
		case ' ' <= r && r <= '~', r == '\n', r == '\t':
		case unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r), r == utf8.RuneError && size == 1:
			return at, size
		}
	}
	return len(s), 0
}

// escape spells one character, or one byte of invalid UTF-8.
func escape(char string) string {
	switch r, _ := utf8.DecodeRuneInString(char); {
	case r == '\r':
		return `\r`
	case r < ' ', r == utf8.RuneError:
		return fmt.Sprintf(`\x%02x`, char[0])
	default: // JSON may hold these unescaped, and has no \x
		return fmt.Sprintf(`\u%04x`, r)
	}
}

// A Writer applies [Terminal] and [Workflow] to all that is written to it. It is
// safe for concurrent use.
type Writer struct {
	Before func() // is called before each Write, unless it is nil

	mu      sync.Mutex
	w       io.Writer
	partial string // the first bytes of a character that the next Write may complete
	line    commands
}

// NewWriter returns a Writer that writes to w.
func NewWriter(w io.Writer) *Writer { return &Writer{w: w} }

// Unwrap returns the underlying writer.
func (w *Writer) Unwrap() io.Writer { return w.w }

// Write writes p, except for an incomplete character at its end.
func (w *Writer) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.Before != nil {
		w.Before()
	}
	s := w.partial + string(p)
	end := len(s)
	for i := max(end-utf8.UTFMax+1, 0); i < end; i++ {
		if !utf8.FullRuneInString(s[i:]) {
			end = i
		}
	}
	w.partial = s[end:]
	if _, err := io.WriteString(w.w, w.line.escape(Terminal(s[:end]))); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Flush writes what Write has held back.
func (w *Writer) Flush() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.partial == "" {
		return nil
	}
	_, err := io.WriteString(w.w, Terminal(w.partial))
	w.partial = ""
	return err
}
