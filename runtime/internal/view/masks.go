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

// Parse reads a file of masks. An error begins with line:col.
func Parse(text []byte) (m Masks, err error) {
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	if !utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0 {
		return m, fmt.Errorf("1:1: the text is not UTF-8 (save it as that)")
	}
	begun, size := false, 0
	for i, line := range strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(text)), "\n") {
		line = strings.SplitN(line, "#", 2)[0]
		words := strings.Fields(line)
		size += len(strings.Join(words, " "))
		wrong := ""
		switch {
		case len(words) == 0:
		case !begun && strings.Join(words, " ") == header:
			begun = true
		case !begun && len(words) == 3 && words[0] == "ijongo" && words[1] == "masks":
			wrong = fmt.Sprintf("masks of version %s (upgrade ijongo, or delete the file to learn them again)", words[2])
		case !begun:
			wrong = fmt.Sprintf("not a file of masks (begin with the line %q, or delete the file to learn them again)", header)
		case size > MaxSize:
			wrong = fmt.Sprintf("more than %d bytes without comments (mask a struct or a method in place of its fields)", MaxSize)
		default:
			wrong = m.add(words)
		}
		if wrong != "" {
			indent := len(line) - len(strings.TrimLeftFunc(line, unicode.IsSpace))
			return Masks{}, fmt.Errorf("%d:%d: %s", i+1, 1+indent, wrong)
		}
	}
	if !begun {
		return m, fmt.Errorf("1:1: the file is empty (write %q, or delete the file to learn the masks again)", header)
	}
	return m, nil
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
