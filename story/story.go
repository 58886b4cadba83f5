package story

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Story is what happens in a run.
type Story struct {
	Machines []string
	Rows     []Row
	events   map[int]event // of a library, by their numbers; of nodes, by the parts of the rows
	hasSteps bool          // it is of a harness of nodes
}

// An event is what the line of an event says.
type event struct {
	number    int
	kind      string
	arguments string // the nonzero bytes, as in "A=2 C=15"
}

const quietPhase = "quiet phase"

// Event returns the kind of a library's event, and its nonzero arguments, as in "A=2 C=15".
func (s *Story) Event(n int) (kind, arguments string) { return s.events[n].kind, s.events[n].arguments }

// HasSteps reports whether the events are the steps of a scenario of nodes. Their lines need no [Story.Event].
func (s *Story) HasSteps() bool { return s.hasSteps }

// A Row is one thing that happens.
type Row struct {
	Event   int // that it belongs to; -1 before the first one
	Kind    Kind
	Machine int // that it happens on, or that sends a message; -1 for none
	To      int // that a message is for
	Text    string
	part    int    // of nodes: tells the cue and the action of a step apart
	again   int    // rows that are left out here because they come again
	hash    uint32 // of the bytes of a message
	vital   bool   // no brief story leaves it out

	state     string // all that the machine believes after a Belief
	continues bool   // it is a further line of the row before
}

// Kind is what happens in a row.
type Kind int

// The kinds of row.
const (
	Note     Kind = iota // what happens to no single machine, such as a fault
	Log                  // a machine prints something
	Act                  // it does something, as the harness has it
	Belief               // what it believes has changed
	Message              // a message arrives
	Lost                 // one never does
	Violated             // the check that does not hold

	Begin      // an event begins; [Read] has this only for an event without other rows
	Annotation // an annotation has a new value; only [ReadAll] has this
)

var (
	annotation  = regexp.MustCompile(`^(?:[0-9.]+ \S+\| )? {4}ijon `)
	heldCheck   = regexp.MustCompile(`^ {4}ijon (?:always|near) `)
	lastLine    = regexp.MustCompile(`^[0-9.]+ end of run [0-9a-f]+$`)
	eventLine   = regexp.MustCompile(`^ {0,3}([0-9]+) (?:quiet phase|(.*)((?: [0-9a-f]{2}){3}))$`)
	messageLine = regexp.MustCompile(`^(lost )?(\w+)->(\w+) (.*)$`)
	nodeLine    = regexp.MustCompile(`^node (\w+)(:?) (.*)$`)
	logLine     = regexp.MustCompile(`^(\w+)\| (.*)$`)
	timedLine   = regexp.MustCompile(`^[0-9]+\.[0-9]{6} ([0-9A-Za-z-]+?)(?:->([0-9A-Za-z-]+))?\| (.*)$`)
	timedStep   = regexp.MustCompile(`^(?:step|event) ([0-9]+): (.*)$`) // stored timelines may say "event"
)

// Read reads a timeline.
func Read(timeline []string) *Story {
	r := newReader(timeline)
	drawn := true
	for _, line := range timeline {
		if !strings.HasPrefix(line, wire.Continued) {
			isNoise := heldCheck.MatchString(line) || len(r.Machines) > 0 && annotation.MatchString(line)
			drawn = !lastLine.MatchString(line) && !isNoise
		}
		if drawn {
			r.line(line)
		}
	}
	if len(r.believes) > 0 { // the harness says the same in its own words
		printed := false
		r.Rows = slices.DeleteFunc(r.Rows, func(row Row) bool {
			printed = row.Kind == Log || printed && row.continues
			return printed
		})
	}
	r.dropBeginnings()
	return r.Story
}

// ReadAll is like [Read], but has a row for each line, and each belief in full.
func ReadAll(timeline []string) *Story {
	r := newReader(timeline)
	r.all = true
	for _, line := range timeline {
		if annotation.MatchString(line) {
			r.add(Annotation, -1, strings.TrimSpace(line))
		} else {
			r.line(line)
		}
	}
	return r.Story
}

// clients is the machine of a simulated cluster on which clients and checks run.
const clients = "harness"

func first(name string) int {
	if name == clients {
		return 0
	}
	return 1
}

// machines returns the names of all machines.
func machines(lines []string) (names []string) {
	for _, line := range lines {
		text := strings.TrimLeft(line, " ")
		if m := timedLine.FindStringSubmatch(line); m != nil {
			names = append(names, m[1], m[2])
		} else if m := messageLine.FindStringSubmatch(text); m != nil {
			names = append(names, m[2], m[3])
		} else if m := nodeLine.FindStringSubmatch(text); m != nil {
			names = append(names, m[1])
		} else if m := logLine.FindStringSubmatch(text); m != nil {
			names = append(names, m[1])
		}
	}
	return inLanes(names)
}

// inLanes returns each name once, in the order of the lanes: clients first, then 2 before 10.
func inLanes(names []string) []string {
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(first(a)-first(b), len(a)-len(b), strings.Compare(a, b))
	})
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}
