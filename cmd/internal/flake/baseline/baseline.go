// Package baseline reads and writes the list of findings that a project has accepted for now, so
// that only new ones fail its build.
//
// A finding is identified by what survives edits elsewhere: its package, its top-level test, whether it
// needs a stall, its outcome, and the source text of the line that fails. Seeds, line numbers and
// messages are left out.
//
//	# ijongo baseline 1
//	example.com/m TestInc race fail t.Fatal("lost")
package baseline

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

const (
	magic  = "# ijongo baseline "
	header = magic + "1"
)

// An Entry identifies a finding.
type Entry struct {
	Package, Test string
	Cause         string // race, or stall if it needs more than the bound on delays
	Outcome       flake.Outcome
	Source        string
}

func (e Entry) String() string {
	return strings.TrimSpace(fmt.Sprint(e.Package, " ", e.Test, " ", e.Cause, " ", e.Outcome, " ", e.Source))
}

var number = regexp.MustCompile(`[0-9][0-9a-fx.]*`)

// Of returns the entry for a finding. Without the source it makes do with the name of the file,
// and without that with the message less its numbers.
func Of(f *flake.Flake, maxDelay time.Duration) Entry {
	e := Entry{Package: f.Package, Test: f.Test, Cause: "race", Outcome: f.Failure.Outcome}
	if f.Late() > maxDelay {
		e.Cause = "stall"
	}
	e.Source, _, _ = strings.Cut(f.Failure.Pos, ":")
	if e.Source == "" {
		e.Source = number.ReplaceAllString(f.Failure.Message, "N")
	}
	file, line := f.Place()
	if text, err := os.ReadFile(file); err == nil { // or the file is named
		if lines := strings.Split(string(text), "\n"); 0 < line && line <= len(lines) {
			e.Source = lines[line-1]
		}
	}
	if e.Outcome == flake.Killed {
		e.Source = "" // it was stopped anywhere
	}
	e.Source = strings.Join(strings.Fields(e.Source), " ")
	return e
}

// A File is a baseline. The zero value is empty.
type File struct {
	text    string // as it was read, with its comments
	entries []Entry
	added   []string
}

// Read reads a baseline.
func Read(name string) (*File, error) {
	text, err := textfile.Read(name, textfile.MaxSize)
	if err != nil {
		return nil, err
	}
	f := &File{text: string(textfile.Decode(text))}
	for i, line := range strings.Split(f.text, "\n") {
		if col, err := f.parse(line); err != nil {
			return nil, fmt.Errorf("%s:%d:%d: %w", name, i+1, col+1, err)
		}
	}
	return f, nil
}

var (
	word     = regexp.MustCompile(`\S+`)
	outcomes = []flake.Outcome{flake.Fail, flake.Panic, flake.Race, flake.Deadlock, flake.Timeout, flake.Leak, flake.Killed}
)

// parse adds a line, or returns the offset of what is wrong with it.
func (f *File) parse(line string) (offset int, err error) {
	words, at := word.FindAllString(line, -1), word.FindAllStringIndex(line, -1)
	switch {
	case strings.HasPrefix(line, magic) && strings.TrimSpace(line) != header:
		return len(magic), fmt.Errorf("version %s is unknown (upgrade ijongo)", strings.TrimSpace(line[len(magic):]))
	case len(words) == 0 || strings.HasPrefix(words[0], "#"):
		return 0, nil
	case len(words) < 4:
		return at[0][0], fmt.Errorf("incomplete entry (write PACKAGE TEST race|stall OUTCOME SOURCE, as -update-baseline does)")
	case words[2] != "race" && words[2] != "stall":
		return at[2][0], fmt.Errorf("unknown cause %q (write race or stall)", words[2])
	case !slices.Contains(outcomes, flake.Outcome(words[3])):
		return at[3][0], fmt.Errorf("unknown outcome %q (write one of %v)", words[3], outcomes)
	}
	f.entries = append(f.entries, Entry{words[0], words[1], words[2], flake.Outcome(words[3]), strings.Join(words[4:], " ")})
	return 0, nil
}

// Has reports whether a finding is known. A known race covers the stalls on its line, but
// a known stall hides no race.
func (f *File) Has(e Entry) bool {
	race := e
	race.Cause = "race"
	return slices.Contains(f.entries, e) || slices.Contains(f.entries, race)
}

// Add adds a finding, and reports whether it was new.
func (f *File) Add(e Entry) bool {
	if f.Has(e) {
		return false
	}
	f.entries, f.added = append(f.entries, e), append(f.added, e.String()+"\n")
	return true
}

// Write writes what was read, and then what was added. Nothing is ever removed, as a finding that
// did not come up in one search may in the next.
func (f *File) Write(name string) error {
	text := f.text
	if text == "" {
		text = header + "\n# Known findings of ijongo test. Delete a line when its test is fixed.\n"
	} else if !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	return wholefile.Write(name, []byte(text+strings.Join(slices.Sorted(slices.Values(f.added)), "")), 0o666)
}
