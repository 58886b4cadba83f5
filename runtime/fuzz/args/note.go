package args

import (
	"bytes"
	"strconv"
	"strings"
)

// EnvSaved names the environment variable that, with the value "skip", lets plain go test skip
// the inputs that it cannot judge.
const EnvSaved = "IJONGO_SAVED"

// A Note says how a saved input has to be judged. It is a comment after the last value of a file in Go's corpus
// format, where go test ignores it:
//
//	[]byte("ab") // ijongo 1: needs ijongo test; repeat 12
//
// The number is the version of the note. A reader ignores the parts that it does not know.
type Note struct {
	NeedsCopy bool // the input is only known to fail in the instrumented copy
	Repeat    int  // the input is flaky, and so many runs have to pass; 0 if it is not
}

const (
	noteStart  = " // ijongo 1: "
	noteCopy   = "needs ijongo test"
	noteRepeat = "repeat "
)

// AddTo returns the result of [Signature.GoFile] with the note. The zero Note adds nothing.
func (n Note) AddTo(file []byte) []byte {
	var parts []string
	if n.NeedsCopy {
		parts = append(parts, noteCopy)
	}
	if n.Repeat > 0 {
		parts = append(parts, noteRepeat+strconv.Itoa(n.Repeat))
	}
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
	for _, part := range strings.Split(strings.TrimSpace(comment[len(noteStart):]), "; ") {
		if part == noteCopy {
			n.NeedsCopy = true
		} else if runs, err := strconv.Atoi(strings.TrimPrefix(part, noteRepeat)); err == nil {
			n.Repeat = runs
		}
	}
	return n
}
