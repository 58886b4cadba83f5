package cover

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Side is a profile that takes part in a merge, and what to call it.
type Side struct {
	Name string
	*Profile
}

// Merge adds up profiles.
//
// It matches items by kind and key, and their bins by name, so that code may have
// moved or changed between the profiles. The description of an item comes from the
// first profile that has it. Profiles with the same manifest are of the same
// program. A bin that some of the programs do not have is kept, and Only names the
// profiles that have it. First is the earliest of the first hits, or of several at
// the same time the one whose name sorts first, whatever the order of the sides.
//
// Edges are matched by number if the profiles are of one program. Otherwise they
// are matched by their order in the function, if it has the same kinds of edges in
// both. If not, the function has changed: the edges of the later side are left
// out, and the notes say so.
//
// Automatic crosses are added as [Profile.AddCrosses] adds them, and readings as [Profile.AddReading] does.
func Merge(sides ...Side) (p *Profile, notes []string) {
	m := newMerger()
	for _, s := range sides {
		m.add(s)
	}
	return m.result()
}

// A merger adds up profiles one after the other.
type merger struct {
	*finder
	funcs map[string][]*Edge // edges of p by function; nil until needed
	notes []string

	programs map[string]int // by manifest
	n        int            // programs
	first    string         // name of the first side
	known    [][]sideList   // by item and bin; nil for one program
}

func newMerger() *merger {
	return &merger{finder: newFinder(&Profile{}), programs: make(map[string]int)}
}

// program returns the number of the program that a profile belongs to.
func (m *merger) program(s Side) int {
	id, ok := m.programs[s.Manifest]
	if !ok || s.Manifest == "" {
		id = m.n
		m.n++
		m.programs[s.Manifest] = id
	}
	return id
}

func (m *merger) add(s Side) {
	program := m.program(s)
	if m.n == 1 && m.first == "" {
		m.p.Module, m.p.Manifest, m.first = s.Module, s.Manifest, s.Name
	} else if m.n == 2 && m.known == nil {
		m.knowAll()
	}
	m.p.Runs += s.Runs
	m.p.Time += s.Time
	for at, i := range s.Items {
		k, ok := m.item(at, i)
		if ok {
			m.addItem(k, i)
		} else {
			k = len(m.p.Items)
			m.newItem(i)
		}
		if m.n > 1 {
			m.know(program, s.Name, k, i)
		}
	}
	m.addEdges(s)
	m.p.AddCrosses(s.Crosses)
	for _, r := range s.Readings {
		m.p.AddReading(r)
	}
	if s.Manifest != m.p.Manifest {
		m.p.Manifest = ""
	}
}

// result returns the sum. The merger must not be used after that.
func (m *merger) result() (*Profile, []string) {
	for k, bins := range m.known {
		for j, list := range bins {
			m.p.Items[k].Bins[j].Only = list.only(m.n)
		}
	}
	return m.p, m.notes
}

// newItem adds a copy of i.
func (m *merger) newItem(i *Item) {
	fresh := *i
	fresh.Axes, fresh.Bins = slices.Clone(i.Axes), slices.Clone(i.Bins)
	for k, a := range i.Axes {
		fresh.Axes[k].Bins = slices.Clone(a.Bins)
	}
	m.append(&fresh)
}

func (m *merger) addItem(k int, i *Item) {
	to := m.p.Items[k]
	to.Forgotten = to.Forgotten || i.Forgotten
	for j := range i.Bins {
		from := &i.Bins[j]
		if at := m.bin(k, j, from.Name); at < len(to.Bins) {
			addHits(&to.Bins[at], from)
		} else {
			to.newBin(i, from)
		}
	}
}

// addHits adds the hits of from, the same bin of another profile, to b.
func addHits(b, from *Bin) {
	b.Hits += from.Hits
	if b.Only == "" {
		b.Only = from.Only
	}
	if earlier(from, b) {
		b.First, b.When = from.First, from.When
	}
}

// earlier reports whether the first hit of b came before that of other.
func earlier(b, other *Bin) bool {
	switch {
	case b.First == "" || other.First == "":
		return b.First != ""
	case b.When != other.When:
		return b.When < other.When
	}
	return b.First < other.First
}

// newBin adds b, a bin of from, to an item that has no bin of that name.
func (to *Item) newBin(from *Item, b *Bin) {
	fresh := *b
	if len(b.At) > 0 {
		fresh.At = to.place(from, b)
	}
	to.Bins = append(to.Bins, fresh)
}

// place returns At for b, a bin of from, in the item to. It extends axes that lack
// a coordinate of b.
func (to *Item) place(from *Item, b *Bin) []int {
	if len(from.Axes) != len(to.Axes) {
		return nil
	}
	at := make([]int, len(b.At))
	for k, n := range b.At {
		name := from.Axes[k].Bins[n]
		if !slices.Contains(to.Axes[k].Bins, name) {
			for j := range to.Axes {
				if j == k || to.Kind == "trans" { // from and to are the same states
					to.Axes[j].Bins = append(to.Axes[j].Bins, name)
				}
			}
		}
		at[k] = slices.Index(to.Axes[k].Bins, name)
	}
	return at
}

// A sideList holds the name of the side for each program that has a bin.
type sideList []string

// partly begins the name of a side that is itself a merge, of which only some
// profiles had the bin.
const partly = "\x00"

// knowAll notes that the first program has all bins so far.
func (m *merger) knowAll() {
	m.known = make([][]sideList, 0, len(m.p.Items))
	for k, i := range m.p.Items {
		m.know(0, m.first, k, i)
	}
}

// know notes that a program has the bins of i, which is item k here.
func (m *merger) know(program int, name string, k int, i *Item) {
	for len(m.known) <= k {
		m.known = append(m.known, nil)
	}
	for len(m.known[k]) < len(m.p.Items[k].Bins) {
		m.known[k] = append(m.known[k], nil)
	}
	for j := range i.Bins {
		b := &i.Bins[j]
		known := &m.known[k][m.bin(k, j, b.Name)]
		for len(*known) <= program {
			*known = append(*known, "")
		}
		if (*known)[program] != "" {
			continue
		}
		(*known)[program] = name
		if b.Only != "" {
			(*known)[program] = partly + b.Only
		}
	}
}

// only returns the names of the sides that have the bin, or "" if all n programs
// have it.
func (l sideList) only(n int) string {
	var names []string
	all := len(l) == n
	for _, name := range l {
		rest, part := strings.CutPrefix(name, partly)
		all = all && name != "" && !part
		if rest != "" {
			names = ordered.Add(names, rest)
		}
	}
	if all {
		return ""
	}
	return strings.Join(names, ", ")
}

func (m *merger) addEdges(s Side) {
	switch {
	case len(m.p.Edges) == 0:
		m.newEdges(s.Edges)
	case s.Manifest != "" && s.Manifest == m.p.Manifest && len(s.Edges) == len(m.p.Edges): // by number
		addEdgeHits(m.p.Edges, s.Edges)
	default:
		if m.funcs == nil {
			m.funcs = byFunction(m.p.Edges)
		}
		for _, edges := range ordered.Groups(s.Edges, (*Edge).function) {
			m.addFunction(s.Name, edges)
		}
	}
}

// addFunction adds the edges of one function.
func (m *merger) addFunction(side string, edges []*Edge) {
	name := edges[0].function()
	switch have := m.funcs[name]; {
	case have == nil:
		m.funcs[name] = m.newEdges(edges)
	case slices.EqualFunc(have, edges, func(a, b *Edge) bool { return a.Kind == b.Kind }):
		addEdgeHits(have, edges)
	default:
		m.notes = append(m.notes, fmt.Sprintf("%s has changed: its edges in %s are left out", name, side))
	}
}

// newEdges adds copies of the edges, and returns them.
func (m *merger) newEdges(edges []*Edge) []*Edge {
	for _, e := range edges {
		m.p.Edges = append(m.p.Edges, new(*e))
	}
	return m.p.Edges[len(m.p.Edges)-len(edges):]
}

func addEdgeHits(to, from []*Edge) {
	for k, e := range from {
		to[k].Hits += e.Hits
	}
}

func byFunction(edges []*Edge) map[string][]*Edge {
	funcs := make(map[string][]*Edge)
	for _, e := range edges {
		name := e.function()
		funcs[name] = append(funcs[name], e)
	}
	return funcs
}
