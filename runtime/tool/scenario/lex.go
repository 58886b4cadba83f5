//go:build go1.27

package scenario

import (
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// A token is a word, a quoted string, or one of the marks.
type token struct {
	Pos
	text   string
	quoted bool
}

// marks are tokens by themselves.
const marks = ",:="

// A line is the tokens of one line that have not been read yet. After the first error
// it reads nothing more, so that the parser need not check at each token.
type line struct {
	tokens []token
	end    Pos
	err    *Error
}

// lex splits a line. A # that begins a word begins a comment.
func lex(text string, number int) *line {
	l := &line{end: Pos{number, 1}}
	for rest := text; l.err == nil; {
		if rest = strings.TrimLeftFunc(rest, unicode.IsSpace); rest == "" || rest[0] == '#' {
			break
		}
		t := token{Pos: Pos{number, 1 + len(text) - len(rest)}}
		n := 1
		switch first, _ := utf8.DecodeRuneInString(rest); {
		case first == '"' || first == '`':
			quoted, err := strconv.QuotedPrefix(rest)
			if err != nil {
				l.fail(t.Pos, "malformed string (write it as in Go, and close its quote)")
				return l
			}
			t.text, _ = strconv.Unquote(quoted) // QuotedPrefix has checked it
			n, t.quoted = len(quoted), true
		case strings.ContainsRune("“”„‘’'", first):
			l.fail(t.Pos, `quote %c (write ")`, first)
		case strings.ContainsRune(marks, first):
			t.text = rest[:1]
		default:
			if n = strings.IndexFunc(rest, endsWord); n < 0 {
				n = len(rest)
			}
			t.text = rest[:n]
		}
		l.tokens, rest = append(l.tokens, t), rest[n:]
		l.end.Col = t.Col + n
	}
	return l
}

func endsWord(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(marks, r) }

func (l *line) fail(at Pos, format string, args ...any) {
	if l.err == nil {
		l.err, l.tokens = at.Errorf(format, args...), nil
	}
}

// pos returns the position of the next token.
func (l *line) pos() Pos {
	if len(l.tokens) == 0 {
		return l.end
	}
	return l.tokens[0].Pos
}

// word returns the next token if it is not quoted, and leaves it there.
func (l *line) word() string {
	if len(l.tokens) == 0 || l.tokens[0].quoted {
		return ""
	}
	return l.tokens[0].text
}

// take reads the next token if it is the given word or mark.
func (l *line) take(word string) bool {
	if word == "" || l.word() != word {
		return false
	}
	l.tokens = l.tokens[1:]
	return true
}

// missing reports that the next token is not what is wanted.
func (l *line) missing(want, example string) {
	found := "the end of the line"
	if len(l.tokens) > 0 {
		found = strconv.Quote(shorten(l.tokens[0].text))
	}
	l.fail(l.pos(), "want %s, found %s (write, for example: %s)", want, found, example)
}

func shorten(s string) string {
	if runes := []rune(s); len(runes) > 40 {
		return string(runes[:40]) + "…"
	}
	return s
}

func (l *line) expect(word, example string) {
	if !l.take(word) {
		l.missing(strconv.Quote(word), example)
	}
}

// atText reports whether the next token is a word or a string.
func (l *line) atText() bool {
	return len(l.tokens) > 0 && (l.tokens[0].quoted || !strings.Contains(marks, l.tokens[0].text))
}

// atName reports whether the next token is text that is not reserved.
func (l *line) atName() bool { return l.atText() && !reserved(l.word()) }

// text reads a word or a string.
func (l *line) text(what, example string) string {
	if !l.atText() || l.tokens[0].text == "" {
		l.missing(what, example)
		return ""
	}
	t := l.tokens[0]
	l.tokens = l.tokens[1:]
	return t.text
}

// name reads text that is not reserved.
func (l *line) name(what, example string) string {
	if !l.atName() {
		l.missing(what, example)
	}
	return l.text(what, example)
}

// signed reads a duration that may be negative.
func (l *line) signed(example string) time.Duration {
	d, err := time.ParseDuration(l.word())
	switch {
	case err != nil:
		l.missing("a duration with its unit", example)
	case d > MaxDuration || d < -MaxDuration:
		l.fail(l.pos(), "duration %s is too long (write at most %v)", l.word(), MaxDuration)
	}
	l.take(l.word())
	return d
}

func (l *line) duration(example string) time.Duration {
	at, d := l.pos(), l.signed(example)
	if d < 0 {
		l.fail(at, "negative duration (write, for example: %s)", example)
	}
	return d
}

func (l *line) number(base int, example string) uint64 {
	n, err := strconv.ParseUint(l.word(), base, 64)
	if err != nil {
		l.missing("a number", example)
	}
	l.take(l.word())
	return n
}

// quote returns s as one token that is not reserved.
func quote(s string) string {
	plain := s != "" && !reserved(s) && strings.IndexFunc(s, func(r rune) bool {
		return endsWord(r) || !unicode.IsPrint(r) || r == utf8.RuneError || strings.ContainsRune("\"`“”„‘’'", r)
	}) < 0
	if plain && s[0] != '#' {
		return s
	}
	return strconv.Quote(s)
}
