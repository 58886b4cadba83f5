package view

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Masks are what has been learnt about the answers of a client.
type Masks struct {
	Fields []string `json:",omitempty"` // that are not compared; a method, such as "Status()", is not called
	Reads  []string `json:",omitempty"` // the methods that only read, although their names do not say so
}

// header is the first line of a file of masks, with the version of the format.
const header = "ijongo masks 1"

// MaxSize bounds the names in a file of masks, in bytes.
const MaxSize = 16 << 10

// A line is one of a file of masks that has words beside its comment.
type line struct {
	place string // line:col
	words []string
}

func linesOf(text []byte) (lines []line) {
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	for i, whole := range strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(text)), "\n") {
		if words := strings.Fields(strings.SplitN(whole, "#", 2)[0]); len(words) > 0 {
			indent := len(whole) - len(strings.TrimLeftFunc(whole, unicode.IsSpace))
			lines = append(lines, line{fmt.Sprintf("%d:%d", i+1, 1+indent), words})
		}
	}
	return lines
}

// Parse reads a file of masks. An error begins with line:col.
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
		return fmt.Sprintf("masks of version %s (upgrade ijongo, or delete the file to learn them again)", words[2])
	}
	return fmt.Sprintf("not a file of masks (begin with the line %q, or delete the file to learn them again)", header)
}

// add takes the words of a line, or says what is wrong with them.
func (m *Masks) add(words []string) (wrong string) {
	switch {
	case len(words) != 2 || words[0] != "mask" && words[0] != "read":
		return fmt.Sprintf("unexpected %q (write mask TYPE.FIELD, mask METHOD() or read METHOD)", strings.Join(words, " "))
	case words[0] == "read":
		m.Reads = append(m.Reads, strings.TrimSuffix(words[1], "()"))
	case !strings.ContainsAny(words[1], ".(") || strings.ContainsAny(words[1], "*?"):
		return fmt.Sprintf("%q is no field (write it as a failure does, such as Status.Uptime or Status())", words[1])
	default:
		m.Fields = append(m.Fields, words[1])
	}
	return ""
}
