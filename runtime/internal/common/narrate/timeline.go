//go:build go1.27

package narrate

import (
	"regexp"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Timeline collects the lines that the harness logs in one run, and the facts that package sim reports, such as the
// delivery of a message.
type Timeline struct {
	mu     sync.Mutex // the code under test may log from several goroutines
	events []*event   // the first has what precedes event 0
	size   int        // the number of nodes in the network, or 0
	typed  bool       // the run is one of nodes, which report records; see [Typed]
}

// An event is the part of a timeline that follows the line of an event or of the quiet phase.
type event struct {
	kind    string // "" before event 0 and in the quiet phase
	picked  int    // the node that an argument selects, or NoNode
	nodes   []int  // the distinct arguments of probe.Node
	entries []entry
}

// NoNode stands for a node that is not known.
const NoNode = -1

// An entry is a line of the harness, or a fact about the network.
type entry struct {
	action   Action
	text     string // the line, or the description of a message
	from, to int    // the ends of a link; bit masks of nodes for a partition

	record *wire.Record   // what a line of nodes stands for, or nil
	later  *[]wire.Record // if set, the entry is no line, but a place for these; see [Reserve]
}

// An Action is something that happens to the network.
type Action int

// The actions. Take, Refuse, Duplicate and Reorder apply to one message.
const (
	logged Action = iota // no action: the entry is a line of the harness
	Take
	Refuse
	Duplicate
	Reorder
	Partition
	partitionBothWays
	Heal
	Clear
)

// current is the timeline that gets the facts, or nil.
var current *Timeline

// Start begins a timeline for the next run.
func Start() *Timeline {
	current = &Timeline{events: []*event{{picked: NoNode}}}
	probe.Trace(current.log)
	probe.Run{}.WatchNodes(current.enter)
	return current
}

// Stop lets the next runs have no timeline.
func Stop() {
	current = nil
	probe.Trace(nil)
	probe.Run{}.WatchNodes(nil)
}

// On reports whether a timeline is collecting facts. Call [Event], [Message] and [Change] only if it is.
func On() bool { return current != nil && !current.typed }

// Describe returns a value on one line, without changing the run.
func Describe(value any) (text string) {
	defer probe.Hide()() // a timeline must not change which races a run has
	probe.Run{}.KeepRandom(func() { text = describe(value) })
	return text
}

// Event begins an event whose line has just been logged. The quiet phase has the kind "".
func Event(kind string, picked int) {
	current.update(func(*event) {
		current.events = append(current.events, &event{kind: kind, picked: picked})
	})
}

// Message records what a network of the given size does with a message.
func Message(a Action, size, from, to int, msg any) {
	text := Describe(msg) // now, because the receiver may change it
	current.update(func(e *event) {
		current.size = size
		e.entries = append(e.entries, entry{action: a, text: text, from: from, to: to})
	})
}

// Change records a change of the whole network. For a Partition, from and to are bit masks of nodes. One that directly
// follows its reverse is merged with it into one entry.
func Change(a Action, from, to uint32) {
	current.update(func(e *event) {
		reverse := entry{action: Partition, from: int(to), to: int(from)}
		if n := len(e.entries); n > 0 && e.entries[n-1] == reverse {
			e.entries[n-1].action = partitionBothWays
			return
		}
		e.entries = append(e.entries, entry{action: a, from: int(from), to: int(to)})
	})
}

func (t *Timeline) log(line string) {
	t.update(func(e *event) { e.entries = append(e.entries, entry{text: line}) })
}

func (t *Timeline) enter(node int) {
	t.update(func(e *event) {
		e.nodes = ordered.Add(e.nodes, node)
	})
}

// update calls f with the current event.
func (t *Timeline) update(f func(*event)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f(t.events[len(t.events)-1])
}

// dequeuedMessages returns the messages that the event has taken from the network.
func (e *event) dequeuedMessages() []entry {
	return ordered.Filter(e.entries, func(x entry) bool { return x.action == Take })
}

// The forms of line, as package story reads them.
var (
	arrowLine  = regexp.MustCompile(`^(?:lost )?(\w+)->(\w+) `) // "a->b Vote"
	nodeLine   = regexp.MustCompile(`^node (\w+)(:?) `)         // "node a ticks", or the state "node a: leader"
	outputLine = regexp.MustCompile(`^(\w+)\| `)                // "a| text"
	// The worker's own lines are annotations, violations and the captions of events.
	engineLine = regexp.MustCompile(`^(?: {4}ijon |violated: | {0,3}[0-9]+ (?:quiet phase|.*(?: [0-9a-f]{2}){3})$)`)
)

// A harnessLog summarizes what the harness has logged during an event.
type harnessLog struct {
	arrows    []arrow         // the messages, from lines such as "a->b Vote"
	nodes     map[string]bool // the nodes that its other lines are about
	hasAction bool            // a line says what a node does
	hasNote   bool            // a line belongs to no node
}

type arrow struct{ from, to string }

// onlyNode returns the name in log.nodes, and reports whether there is exactly one.
func (log harnessLog) onlyNode() (name string, ok bool) {
	for name = range log.nodes {
		break
	}
	return name, len(log.nodes) == 1
}

func (e *event) harnessLog() harnessLog {
	log := harnessLog{nodes: map[string]bool{}}
	for _, x := range e.entries {
		if x.action != logged || engineLine.MatchString(x.text) {
			continue
		}
		text := strings.TrimSpace(x.text)
		if m := arrowLine.FindStringSubmatch(text); m != nil {
			log.arrows = append(log.arrows, arrow{m[1], m[2]})
		} else if m := nodeLine.FindStringSubmatch(text); m != nil {
			log.nodes[m[1]] = true
			isState := m[2] == ":"
			log.hasAction = log.hasAction || !isState
		} else if m := outputLine.FindStringSubmatch(text); m != nil {
			log.nodes[m[1]] = true
		} else {
			log.hasNote = true
		}
	}
	return log
}
