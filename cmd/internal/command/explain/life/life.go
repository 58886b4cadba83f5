package life

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Life is what has happened to one value. Its texts may hold any bytes of names and values.
type Life struct {
	Value      string
	Fate       wire.Fate // the complaint of the check
	Gone       bool      // the run shows that no machine has it any more
	Alike      []string  // other values of the failure with the same conclusion
	Events     []Event   // in order of time; of those that repeat, the first and the last
	Doubts     []string  // sentences on what cannot be seen, or is not sure
	Conclusion string    // sentences on where it was in the end, or where its last copy went
	Loss       *Event    `json:"-"` // the last event with a stack that the conclusion names, or nil
}

// An Event is one thing that a machine does with a value, or that happens to it there.
type Event struct {
	At      time.Duration
	Kind    Kind
	Machine string
	To      string       // of a message
	Text    string       // of which the machine is the subject: "writes it to log at offset 12"
	Callers []wire.Frame // outside the standard library, the innermost first; may be empty
	Times   int          // how often it has happened so far, if repetitions are left out
	Unsure  bool         // the bytes may be something else

	Decisive bool // the machine has no copy left, or none that is synced
}

// A Kind says what an Event is.
type Kind string

// The kinds of event.
const (
	Invoked   Kind = "invoked"   // a client begins to write the value
	Completed Kind = "completed" // that is acknowledged, or fails
	Sent      Kind = "sent"
	Dropped   Kind = "dropped" // a message with the value, or the answer to one, is never read
	Received  Kind = "received"
	Written   Kind = "written" // to a file
	Synced    Kind = "synced"
	Read      Kind = "read" // from a file
	Renamed   Kind = "renamed"
	Destroyed Kind = "destroyed" // a copy is overwritten, truncated, removed or lost
	Restored  Kind = "restored"  // a power cut undoes that
	Crashed   Kind = "crashed"
	Noticed   Kind = "noticed" // by the check
	Omitted   Kind = "omitted" // stands for events that are left out
)

// Bounds of the values that are followed, and of the lives that are told.
const mostFollowed, mostLives = 32, 3

// Of returns the lives of the values that a failure is about: one for each conclusion, and at
// most three. The journal may be nil.
func Of(j *wire.Journal) (lives []Life) {
	if j == nil {
		return nil
	}
	s := newSearch(j)
	untold := s.unfollowed
	for _, v := range s.followed {
		l := s.follow(v)
		switch i := slices.IndexFunc(lives, func(told Life) bool { return told.Conclusion == l.Conclusion && told.State() == l.State() }); {
		case i >= 0:
			lives[i].Alike = append(lives[i].Alike, l.Value)
		case len(lives) < mostLives:
			lives = append(lives, l)
		default:
			untold++
		}
	}
	if untold > 0 {
		last := &lives[len(lives)-1]
		last.Doubts = append(last.Doubts, fmt.Sprintf("This leaves out %s of the failure.", plural.Of(untold, "other value")))
	}
	return lives
}

// State says what is wrong with the value. A check cannot tell a loss from a stale read, so the run has to show it.
func (l *Life) State() string {
	if l.Fate == wire.Lost && !l.Gone {
		return "missing"
	}
	return string(l.Fate)
}

// Title returns a heading.
func (l *Life) Title() string {
	title := fmt.Sprintf("The life of %s, which is %s", l.Value, l.State())
	if len(l.Alike) > 0 {
		title += " (like " + list(l.Alike) + ")"
	}
	return title
}

// Line returns the text of the event with its callers and remarks, but without time and machine.
func (e Event) Line() string {
	line := e.Text
	if e.Unsure {
		line = "perhaps " + line
	}
	if len(e.Callers) > 0 {
		line += ", in " + where(e.Callers)
	}
	if e.Times > 0 {
		line += fmt.Sprintf(" (%d times so far)", e.Times)
	}
	return line
}

// where names the callers of a system call.
func where(callers []wire.Frame) string {
	names := make([]string, len(callers))
	for i, f := range callers {
		names[i] = fmt.Sprintf("%s (%s)", f.Func, path.Base(f.Pos))
	}
	return strings.Join(names, " from ")
}

// list joins some names, and counts the rest.
func list(names []string) string {
	const most = 4
	if len(names) > most {
		names = append(names[:most-1:most-1], plural.Of(len(names)-most+1, "other"))
	}
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

func seconds(at time.Duration) string { return fmt.Sprintf("%.6f", at.Seconds()) }
