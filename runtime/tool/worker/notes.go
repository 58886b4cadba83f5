//go:build go1.26

package worker

import (
	"sort"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// edgesID stands for the counters of the code, all together. itemIDs is the ID
// of the first item with bins; those of annotations are below.
const (
	edgesID = ijon.EdgesID
	itemIDs = ijon.FirstItem
)

const (
	maxValues  = 256  // distinct values of a set without a cap of its own before it only observes
	muteWindow = 2048 // runs
	muteShare  = 4    // one in 4 runs may be new for one annotation
)

// notes is what the search knows about the annotations and items themselves: which
// of them are new too often, and which are not the same in a second run.
type notes struct {
	guides  channels // nothing is muted that does not guide
	goal    string   // what has another goal observes; empty for everything
	aimed   bool     // the search has a goal, and all that has it leads to cells
	sources []source // by ID: annotations, and from itemIDs on items
	run     uint64
	warm    bool

	ancestry ancestry
	failures uint64  // failures
	sampled  uint64  // runs whose visits were counted
	cost     float64 // of all runs
	finds    uint64

	annotations []ijon.Annotation
	differed    map[string]int
	fine        []string // oracles that were violated in too many states
}

// A source is an annotation or an item, and what it has brought.
type source struct {
	verb    string
	name    string
	expr    string
	pos     string
	observe bool // the user wants it not to guide
	mute    bool // it was new too often
	cap     int

	values   int    // distinct ones
	admitted int    // runs of this window admitted for it
	last     uint64 // run in which it was admitted last
	yield    yield
}

func newNotes(guides channels, goal string) *notes {
	n := &notes{guides: guides, goal: goal, differed: make(map[string]int)}
	n.sources = make([]source, itemIDs, int(itemIDs)+len(ijon.Items()))
	n.sources[edgesID] = source{verb: "edges"}
	n.ancestry.init()
	n.load()
	return n
}

// load adds what has been declared since.
func (n *notes) load() {
	n.annotations = ijon.Annotations()
	for id := range n.annotations {
		a := &n.annotations[id]
		if s := &n.sources[id]; s.verb == "" {
			*s = source{verb: string(a.Verb), name: a.Name, expr: a.Expr, pos: a.Pos, observe: n.observes(a.Observe, a.Goal), cap: a.Cap}
		}
	}
	items := ijon.Items()
	for k := len(n.sources) - int(itemIDs); k < len(items); k++ {
		i := &items[k]
		n.sources = append(n.sources, source{verb: i.Kind, name: i.Title(), expr: i.Expr, pos: i.Pos, observe: n.observes(i.Observe, i.Goal)})
	}
}

// observes reports whether something does not guide: the user has declared it so, or
// with another goal than that of the search.
func (n *notes) observes(observe bool, goal string) bool {
	return observe || n.goal != "" && n.goal != goal
}

// source is what is known of an ID. The pointer is valid until the harness declares
// something.
func (n *notes) source(id ijon.ID) *source {
	if int(id) >= len(n.sources) || n.sources[id].verb == "" {
		n.load()
	}
	return &n.sources[id]
}

// muted reports whether an annotation only observes: because it was new too often, or
// because the user wants it so.
func (n *notes) muted(id ijon.ID) bool {
	s := n.source(id)
	return s.mute || s.observe
}

// kind is the kind of number of an annotation.
func (n *notes) kind(id ijon.ID) ijon.NumKind {
	n.source(id) // loads it
	return n.annotations[id].Kind
}

// value notes a value of a set that has not been seen before.
func (n *notes) value(id ijon.ID) {
	s := n.source(id)
	s.values++
	most := maxValues
	if s.cap > 0 {
		most = s.cap
	}
	if s.values > most && (n.guides[channelSet] || n.guides[channelArchive]) {
		s.mute = true
	}
}

// admit notes that the run in hand is new in channel c because of the
// annotation.
func (n *notes) admit(channel int, id ijon.ID) {
	if !n.guides[channel] {
		return
	}
	s := n.source(id)
	if s.last != n.run {
		s.last = n.run
		s.admitted++
	}
	n.because(id)
}

// begin notes that a run starts. At the end of a window it mutes the annotations that
// too many runs were kept for, except after the first one, in which everything is
// new. The bins of an item come to an end, so an item is muted for one window only.
func (n *notes) begin() {
	if n.run++; n.run%muteWindow != 0 {
		return
	}
	for id := range n.sources {
		s := &n.sources[id]
		loud := n.warm && s.admitted > muteWindow/muteShare
		if loud || id >= int(itemIDs) {
			s.mute = loud
		}
		s.admitted = 0
	}
	n.warm = true
}

// mutedNames lists the annotations that were new too often.
func (n *notes) mutedNames() (names []string) {
	for id := range n.sources {
		if s := &n.sources[id]; s.mute && !s.observe {
			names = append(names, s.String())
		}
	}
	return append(names, n.fine...)
}

// overfine notes an oracle that is violated in too many states.
func (n *notes) overfine(oracle string) {
	text := "states of " + oracle
	for _, old := range n.fine {
		if old == text {
			return
		}
	}
	n.fine = append(n.fine, text)
}

// skipped lists the annotations that have been skipped because they panicked.
func (n *notes) skipped() (list []wire.Skip) {
	for id := range n.annotations {
		if visits := (ijon.Run{}).Skipped(ijon.ID(id)); visits > 0 {
			list = append(list, wire.Skip{ID: int32(id), Visits: uint64(visits)})
		}
	}
	return list
}

func (s *source) String() string {
	if s.name == "" {
		return s.verb
	}
	return s.verb + " " + s.name
}

// unstable notes that a second run of an input differed in something.
func (n *notes) unstable(name string) { n.differed[name]++ }

// unstableID is unstable for an annotation or item.
func (n *notes) unstableID(id ijon.ID) {
	s := n.source(id)
	s.yield.Unstable++
	n.unstable(s.String())
}

const maxUnstable = 10

// mostUnstable lists what differed, most frequent first.
func (n *notes) mostUnstable() []string {
	names := make([]string, 0, len(n.differed))
	for name := range n.differed {
		names = append(names, name)
	}
	sort.Slice(names, func(i, j int) bool {
		a, b := n.differed[names[i]], n.differed[names[j]]
		return a > b || a == b && names[i] < names[j]
	})
	return names[:least(len(names), maxUnstable)]
}
