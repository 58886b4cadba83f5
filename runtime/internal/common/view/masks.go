package view

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Masks are what has been learnt about the answers of a client.
type Masks struct {
	Fields   []string `json:",omitempty"` // the paths and fields that are not compared; a method, such as "Status()", is not called
	Reads    []string `json:",omitempty"` // the methods that only read, although their names do not say so
	Refusals []string `json:",omitempty"` // parts of the errors by which a server says that it cannot answer

	// Wide is the line "wide": a mask names a field and never a path, and also hides what calls have sent.
	Wide bool `json:",omitempty"`

	// Unchecked has the lines "unchecked PATH": masks that may hide sent numbers. They apply after [Learner.Revise].
	Unchecked []string `json:"-"`

	// Unaccepted is the line "unaccepted", which the learner writes, and a person deletes after reading the file.
	Unaccepted bool `json:"-"`
}

// AwaitAcceptance reports whether the masks leave out something that nobody has agreed to.
func (m *Masks) AwaitAcceptance() bool { return m.Unaccepted && len(m.Fields)+len(m.Refusals) > 0 }

// header is the first line of a file of masks.
const header = "ijongo masks 4"

// A Filter says which parts of views are compared.
type Filter struct {
	Masked  Set // as in Masks.Fields
	Wide    bool
	Expired Set // places
}

// Filter returns one that leaves out what the masks say.
func (m *Masks) Filter() *Filter {
	return &Filter{Masked: SetOf(m.Fields), Wide: m.Wide, Expired: Set{}}
}

// Covers reports whether a mask names a node.
func (f *Filter) Covers(n *Node) bool {
	return f.Masked[n.Field] || !f.Wide && (f.Masked[n.Path] || f.Masked[withoutKeys(n.Path)])
}

// hides reports whether a mask also hides what calls have sent. One for a method or for the field of a type does.
// One for a path does not, so that a list may have both data and counters.
func (f *Filter) hides(n *Node) bool {
	return f.Masked[n.Field] && (f.Wide || n.Has(Call) || n.Field != withoutKeys(n.Path))
}

// MaxSize bounds the names in a file of masks, in bytes.
const MaxSize = 16 << 10

// A line is one of a file of masks that has words beside its comment.
type line struct {
	place string // line:col
	words []string
}

func linesOf(text []byte) (lines []line) {
	for i, whole := range strings.Split(string(text), "\n") {
		if words := wordsOf(whole); len(words) > 0 {
			indent := len(whole) - len(strings.TrimLeftFunc(whole, unicode.IsSpace))
			lines = append(lines, line{fmt.Sprintf("%d:%d", i+1, 1+indent), words})
		}
	}
	return lines
}

// wordsOf returns the words of a line, without its comment. A text in double quotes is one word.
func wordsOf(line string) (words []string) {
	for line = strings.TrimSpace(line); line != "" && line[0] != '#'; line = strings.TrimSpace(line) {
		word, err := strconv.QuotedPrefix(line)
		if err != nil {
			word = strings.Fields(strings.SplitN(line, "#", 2)[0])[0]
		}
		words, line = append(words, word), line[len(word):]
	}
	return words
}

// Parse reads a file of masks, which is UTF-8 without a byte order mark. An error begins with line:col.
func Parse(text []byte) (m Masks, err error) {
	if !utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0 {
		return m, fmt.Errorf("1:1: the text is not UTF-8 (save it as that)")
	}
	lines, size := linesOf(text), 0
	if len(lines) == 0 {
		return m, fmt.Errorf("1:1: the file is empty (write %q, or delete the file to learn the masks again)", header)
	}
	for i, l := range lines {
		size += len(strings.Join(l.words, " "))
		wrong := ""
		switch {
		case i == 0:
			wrong = checkHeader(l.words)
		case size > MaxSize:
			wrong = fmt.Sprintf("more than %d bytes without comments (mask a struct or a method in place of its fields)", MaxSize)
		default:
			wrong = m.add(l.words)
		}
		if wrong != "" {
			return Masks{}, fmt.Errorf("%s: %s", l.place, wrong)
		}
	}
	return m, nil
}

// checkHeader says what is wrong with the words of the first line, or returns "".
func checkHeader(words []string) (wrong string) {
	switch {
	case strings.Join(words, " ") == header:
		return ""
	case len(words) == 3 && words[0] == "ijongo" && words[1] == "masks":
		return fmt.Sprintf("masks of version %s (run the test with an ijongo command that knows this version, or delete the file to learn them again)", words[2])
	}
	return fmt.Sprintf("not a file of masks (begin with the line %q, or delete the file to learn them again)", header)
}

// add takes the words of a line, or says what is wrong with them.
func (m *Masks) add(words []string) (wrong string) {
	switch {
	case words[0] == "refusal":
		text, err := strconv.Unquote(words[len(words)-1])
		if len(words) != 2 || err != nil || text == "" {
			return `a refusal needs a part of the error's text in double quotes (write, for example: refusal "not the leader")`
		}
		m.Refusals = append(m.Refusals, text)
	case len(words) == 1 && words[0] == "wide":
		m.Wide = true
	case len(words) == 1 && words[0] == "unaccepted":
		m.Unaccepted = true
	case len(words) == 2 && words[0] == "unchecked":
		m.Unchecked = append(m.Unchecked, words[1])
	case len(words) != 2 || words[0] != "mask" && words[0] != "read":
		return fmt.Sprintf(`unexpected %q (write mask TYPE.FIELD, mask METHOD().PATH, mask METHOD(), read METHOD or refusal "TEXT")`, strings.Join(words, " "))
	case words[0] == "read":
		m.Reads = append(m.Reads, strings.TrimSuffix(words[1], "()"))
	case !strings.ContainsAny(words[1], ".(") || strings.ContainsAny(words[1], "*?"):
		return fmt.Sprintf("%q is no field (write it as a failure does, such as Status().Uptime or Status())", words[1])
	default:
		m.Fields = append(m.Fields, words[1])
	}
	return ""
}
