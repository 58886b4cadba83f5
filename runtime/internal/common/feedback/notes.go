//go:build go1.27

package feedback

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Notes has what the runs of a worker have shown of each annotation and item. It is the source of the report on what
// each has brought.
type Notes struct {
	// Guides reports whether the search uses what an annotation or item records. If it is nil, the search uses nothing.
	Guides func(probe.ID) bool

	goal        string   // what has another goal observes; empty for everything
	sources     []Source // by ID: annotations, and from probe.FirstItem on items
	annotations []probe.Annotation

	sampled uint64  // runs whose visits were counted
	cost    float64 // of all runs
	finds   uint64

	differed map[string]int // how often each thing has differed in a second run
	fine     []string       // oracles that were violated in too many states
}

// A Source is an annotation or an item, and what it has brought. If it is muted, it was new too often. If it observes,
// the user wants it not to guide.
type Source struct {
	wire.Yield
	Cap int // of the distinct values that guide; 0 is the default
}

// NewNotes returns the notes of a search with a goal, which may be empty.
func NewNotes(goal string) *Notes {
	n := &Notes{goal: goal, differed: make(map[string]int), sources: make([]Source, probe.FirstItem)}
	n.sources[probe.EdgesID].Verb = "edges"
	n.load()
	return n
}

// load adds what has been declared since its last call.
func (n *Notes) load() {
	n.annotations = probe.Annotations()
	for id, a := range n.annotations {
		if s := &n.sources[id]; s.Verb == "" {
			*s = Source{wire.Yield{Verb: string(a.Verb), Name: a.Name, Expr: a.Expr, Pos: a.Pos, Observe: n.observes(a.Clauses)}, a.Cap}
		}
	}
	for _, i := range probe.Items()[len(n.sources)-int(probe.FirstItem):] {
		n.sources = append(n.sources, Source{Verb: i.Kind, Name: i.Title(), Expr: i.Expr, Pos: i.Pos, Observe: n.observes(i.Clauses)})
	}
}

// observes reports whether something does not guide: the user has declared it so, or
// with another goal than that of the search.
func (n *Notes) observes(c probe.Clauses) bool {
	return c.Observe || n.goal != "" && n.goal != c.Goal
}

// Source is what is known of an ID. The pointer is valid until the harness declares
// something.
func (n *Notes) Source(id probe.ID) *Source {
	if int(id) >= len(n.sources) || n.sources[id].Verb == "" {
		n.load()
	}
	return &n.sources[id]
}

// Muted reports whether an annotation only observes: because it was new too often, or
// because the user wants it so.
func (n *Notes) Muted(id probe.ID) bool {
	s := n.Source(id)
	return s.Muted || s.Observe
}

// Annotation returns the annotation with an ID.
func (n *Notes) Annotation(id probe.ID) *probe.Annotation {
	n.Source(id) // loads it
	return &n.annotations[id]
}

// MutedNames lists the annotations that were new too often.
func (n *Notes) MutedNames() (names []string) {
	for id := range n.sources {
		if s := &n.sources[id]; s.Muted && !s.Observe {
			names = append(names, s.String())
		}
	}
	return append(names, n.fine...)
}

// Overfine notes an oracle that is violated in too many states.
func (n *Notes) Overfine(oracle string) {
	if text := "states of " + oracle; !slices.Contains(n.fine, text) {
		n.fine = append(n.fine, text)
	}
}

// Skipped lists the annotations that have been skipped because they panicked.
func (n *Notes) Skipped() (list []wire.Skip) {
	for id := range n.annotations {
		if visits := (probe.Run{}).Skipped(probe.ID(id)); visits > 0 {
			list = append(list, wire.Skip{ID: int32(id), Visits: uint64(visits)})
		}
	}
	return list
}

func (s *Source) String() string {
	if s.Name == "" {
		return s.Verb
	}
	return s.Verb + " " + s.Name
}

// Unstable notes that a second run of an input differed in something.
func (n *Notes) Unstable(name string) { n.differed[name]++ }

// UnstableID is unstable for an annotation or item.
func (n *Notes) UnstableID(id probe.ID) {
	s := n.Source(id)
	s.Unstable++
	n.Unstable(s.String())
}

const maxUnstable = 10

// MostUnstable lists what differed, most frequent first.
func (n *Notes) MostUnstable() []string {
	names := slices.SortedFunc(maps.Keys(n.differed), func(a, b string) int {
		return cmp.Or(n.differed[b]-n.differed[a], strings.Compare(a, b))
	})
	return ordered.Head(names, maxUnstable)
}
