//go:build go1.27

package args

import (
	"bytes"
	"strconv"
	"strings"
)

// EnvSaved names the environment variable that, with the value "skip", lets plain go test skip
// the inputs that it cannot judge.
const EnvSaved = "IJONGO_SAVED"

// EnvTrial names the environment variable with which a search lets plain go test run a scenario that is marked as
// needing ijongo test, to find out whether the mark can go.
const EnvTrial = "IJONGO_TRIAL"

// EnvMistakes names the environment variable in which ijongo test passes the path of a file. A harness of nodes
// appends its mistakes to the file, because the exit code of go test does not tell them from failures.
const EnvMistakes = "IJONGO_MISTAKES"

// A Note says how a saved input has to be judged. It is a comment after the last value of a file in Go's corpus
// format, where go test ignores it:
//
//	[]byte("ab") // ijongo 1: needs ijongo test; repeat 12; tags purego
//
// The number is the version of the note. A reader ignores the parts that it does not know.
type Note struct {
	NeedsCopy bool // the input is only known to fail in the instrumented copy
	Repeat    int  // the input is flaky, and so many runs have to pass; 0 if it is not

	// The build of the search, as in the header of a scenario:
	Annotations []string // relative to the package
	Instrument  string
	Skip        []string
	Tags        string
	Race        bool
	Env         []string // KEY=VALUE, or KEY alone
	Unset       []string
}

const (
	noteStart = " // ijongo 1: "
	noteCopy  = "needs ijongo test"
)

// IsZero reports whether the note says nothing.
func (n Note) IsZero() bool { return len(n.parts()) == 0 }

func (n Note) parts() (parts []string) {
	add := func(key string, values ...string) {
		for _, value := range values {
			if value != "" {
				parts = append(parts, key+" "+quoteValue(value))
			}
		}
	}
	if n.NeedsCopy {
		parts = append(parts, noteCopy)
	}
	if n.Repeat > 0 {
		add("repeat", strconv.Itoa(n.Repeat))
	}
	add("annotations", n.Annotations...)
	add("instrument", n.Instrument)
	add("skip", n.Skip...)
	add("tags", n.Tags)
	add("env", n.Env...)
	add("unset", n.Unset...)
	if n.Race {
		parts = append(parts, "race")
	}
	return parts
}

// quoteValue returns a plain word as it is. Other text becomes a Go string without the characters that
// delimit a note and its parts.
func quoteValue(value string) string {
	quoted := strings.NewReplacer(")", `\x29`, ";", `\x3b`).Replace(strconv.Quote(value))
	if quoted == `"`+value+`"` && !strings.ContainsAny(value, " '`") {
		return value
	}
	return quoted
}

// AddTo returns the result of [Signature.GoFile] with the note. The zero Note adds nothing.
func (n Note) AddTo(file []byte) []byte {
	parts := n.parts()
	if len(parts) == 0 {
		return file
	}
	return []byte(strings.TrimSuffix(string(file), "\n") + noteStart + strings.Join(parts, "; ") + "\n")
}

// NoteOf returns the note of a file, which is zero if it has none.
func NoteOf(file []byte) (n Note) {
	comment := string(file[bytes.LastIndexByte(file, ')')+1:])
	if !bytes.HasPrefix(file, []byte(goHeader)) || !strings.HasPrefix(comment, noteStart) {
		return n
	}
	for part := range strings.SplitSeq(comment[len(noteStart):], ";") {
		n.read(strings.TrimSpace(part))
	}
	return n
}

// read adds one part to the note.
func (n *Note) read(part string) {
	key, value, _ := strings.Cut(part, " ")
	value = strings.TrimSpace(value)
	if text, err := strconv.Unquote(value); err == nil {
		value = text
	}
	switch key {
	case "needs":
		n.NeedsCopy = n.NeedsCopy || part == noteCopy
	case "repeat":
		if runs, err := strconv.Atoi(value); err == nil {
			n.Repeat = runs
		}
	case "annotations":
		n.Annotations = append(n.Annotations, value)
	case "instrument":
		n.Instrument = value
	case "skip":
		n.Skip = append(n.Skip, value)
	case "tags":
		n.Tags = value
	case "env":
		n.Env = append(n.Env, value)
	case "unset":
		n.Unset = append(n.Unset, value)
	case "race":
		n.Race = true
	}
}
