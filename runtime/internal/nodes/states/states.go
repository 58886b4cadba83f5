//go:build go1.27

package states

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Topic is an annotation, or an item of a covergroup.
type Topic struct {
	probe.Clauses
	Index  int    // in Table.Topics
	Name   string // the name by which a trigger refers to the topic
	Short  string // the name of an item without its group
	Kind   Kind
	Item   *probe.Item // nil for an annotation
	States []*State    // in the order of their first visits

	annotation *probe.Annotation // nil for an item
	ids        []probe.ID        // all annotations that have this name
	byValue    map[uint64]*State
}

// Evaluated reports whether the topic is a condition that this run has evaluated. A condition that was always false is
// evaluated, but not visited.
func (t *Topic) Evaluated() bool { return slices.ContainsFunc(t.ids, probe.Run{}.Evaluated) }

// HasNamesakes reports whether several annotations belong to the topic.
func (t *Topic) HasNamesakes() bool { return len(t.ids) > 1 }

// A Kind says what the values of a topic are.
type Kind uint8

// The kinds of topic.
const (
	Place   Kind = iota // an annotation such as "cover" has no values
	Check               // "always" and "agree" have no values either
	Event               // "set", "inc", a transition or a sequence has a value at each visit
	Lasting             // "state", a point or a cross keeps its value until the next visit
	Record              // an annotation such as "max" is visited when its value improves
)

func (k Kind) hasValues() bool { return k != Place && k != Check }

// A State is a topic with one of its values.
type State struct {
	Topic *Topic
	Index int    // in Table.States
	Value string // as a trigger writes it, or ""
	Plain string // Value with the numbers of enumerations in place of their names
	Rank  uint64 // the value as the runtime reports it; for a Record, a higher rank is better

	// Guides says whether the search may use the state. It is false if the annotation only observes or has had too many
	// values, and for a bin that is not wanted.
	Guides bool
}

const (
	defaultCap = 256     // how many values of a topic guide the search, unless its annotation sets a cap
	maxValues  = 1 << 16 // how many values of a topic get their own state; all further values share one
)

// A Table has the topics of the program, and the states that have been visited.
type Table struct {
	Topics []*Topic
	States []*State

	// MixesChecks says that a check has the name of an annotation that is none, and so belongs to its topic.
	MixesChecks bool

	annotations, items []*Topic // indexed by ID; nil where there is no topic
	byBin              []*State // indexed by the number of the bin
	byName, byShort    map[string][]*Topic
}

// NewTable returns a table of all that the program has declared so far.
func NewTable() *Table {
	t := &Table{byName: map[string][]*Topic{}, byShort: map[string][]*Topic{}}
	t.addAnnotations()
	t.addItems()
	return t
}

// addAnnotations adds the topics of the annotations. Annotations with the same name share a topic, because a trigger
// cannot tell them apart.
func (t *Table) addAnnotations() {
	annotations := probe.Annotations()
	t.annotations = make([]*Topic, len(annotations))
	for id, a := range annotations {
		kind, hasStates := kindOf(a.Verb)
		if !hasStates {
			continue
		}
		if a.Goal == probe.ChangeGoal { // the search aims at this code, so only reaching it matters
			kind = Place
		}
		name := a.StateName()
		if t.byName[name] == nil {
			t.add(&Topic{Clauses: a.Clauses, Name: name, Kind: kind, annotation: &annotations[id]})
		}
		topic := t.byName[name][0]
		t.MixesChecks = t.MixesChecks || kind == Check && topic.Kind != Check
		topic.ids = append(topic.ids, probe.ID(id))
		t.annotations[id] = topic
	}
}

// addItems adds a topic for each item that belongs to a covergroup.
func (t *Table) addItems() {
	items := probe.Items()
	t.items = make([]*Topic, len(items))
	for i := range items {
		item := &items[i]
		t.byBin = append(t.byBin, make([]*State, len(item.Bins))...)
		if item.Group != "" {
			kind, _ := kindOf(probe.Verb(item.Kind))
			t.items[i] = t.add(&Topic{Clauses: item.Clauses, Name: item.Title(), Short: item.Name, Kind: kind, Item: item})
		}
	}
}

func (t *Table) add(topic *Topic) *Topic {
	topic.Index = len(t.Topics)
	topic.byValue = map[uint64]*State{}
	t.Topics = append(t.Topics, topic)
	t.byName[topic.Name] = append(t.byName[topic.Name], topic)
	t.byShort[topic.Short] = append(t.byShort[topic.Short], topic)
	return topic
}

// kindOf returns the kind of topic for a verb. It reports false for a verb that has no states to visit.
func kindOf(verb probe.Verb) (kind Kind, hasStates bool) {
	switch verb {
	case probe.VerbAction, probe.VerbCtx, probe.VerbXor, probe.VerbWaive, probe.VerbUnreachable:
		return 0, false
	case probe.VerbAlways, probe.VerbAgree:
		return Check, true
	case probe.VerbSet, probe.VerbInc, "trans", "seq":
		return Event, true
	case probe.VerbState, "point", "cross":
		return Lasting, true
	}
	if verb.HasRecord() {
		return Record, true
	}
	return Place, true
}

// Named returns the topics that a trigger may mean by a name. The group of an item can be left out. A point and its
// transitions may have the same name. The caller must not modify the list.
func (t *Table) Named(name string) []*Topic {
	if exact := t.byName[name]; exact != nil {
		return exact
	}
	return t.byShort[name]
}

// TopicOf returns the topic of an [probe.Visit], or nil.
func (t *Table) TopicOf(id probe.ID) *Topic {
	list := t.annotations
	if id >= probe.FirstItem {
		list = t.items
		id -= probe.FirstItem
	}
	if uint(id) >= uint(len(list)) {
		return nil
	}
	return list[id]
}

// StateOf returns the state of the visit that is being reported.
func (t *Table) StateOf(topic *Topic, value uint64) *State {
	if !topic.Kind.hasValues() {
		value = 0
	}
	if topic.Item != nil && t.byBin[value] != nil { // the most frequent visits need no map
		return t.byBin[value]
	}
	if s := topic.byValue[value]; s != nil {
		return s
	}
	if len(topic.States) > maxValues { // all further values share the last state
		return topic.States[maxValues]
	}
	s := &State{Topic: topic, Index: len(t.States), Rank: value, Guides: !topic.Observe}
	if topic.Kind.hasValues() {
		s.describe(value)
	}
	topic.byValue[value] = s
	if topic.Item != nil {
		t.byBin[value] = s
	}
	topic.States = append(topic.States, s)
	t.States = append(t.States, s)
	return s
}

// describe names the value of a new state, and decides whether the state guides the search.
func (s *State) describe(value uint64) {
	topic := s.Topic
	switch {
	case len(topic.States) == maxValues: // the state that all further values share
		s.Guides = false
	case topic.Item != nil: // the value is the number of a bin, and the item's bins begin at Item.First
		bin := &topic.Item.Bins[int(value)-topic.Item.First]
		s.Value = bin.Name
		s.Guides = s.Guides && bin.Kind == probe.Wanted
	case topic.Kind == Record:
		s.Value = topic.annotation.Format(value)
	default:
		s.Plain, s.Value = probe.Run{}.ValueNames(value)
		isBelowCap := len(topic.States) < cmp.Or(topic.annotation.Cap, defaultCap)
		s.Guides = s.Guides && isBelowCap
	}
}

// Has reports whether a trigger's value means the state. The empty value means any.
func (s *State) Has(value string) bool { return value == "" || value == s.Value || value == s.Plain }

// Neighbors yields the wanted bins of a cross that differ from the state in exactly one of the crossed points. It
// yields nil for a bin that has not been visited.
func (s *State) Neighbors(yield func(*State) bool) {
	item := s.Topic.Item
	if item == nil || item.Kind != "cross" {
		return
	}
	own := item.Bins[int(s.Rank)-item.First].At // the coordinates of the bin, one for each crossed point
	for i := range item.Bins {
		bin := &item.Bins[i]
		differences := 0
		for axis := range min(len(own), len(bin.At)) {
			if own[axis] != bin.At[axis] {
				differences++
			}
		}
		isNeighbor := differences == 1 && bin.Kind == probe.Wanted
		if isNeighbor && !yield(s.Topic.byValue[uint64(item.First+i)]) {
			return
		}
	}
}

func (s *State) String() string {
	if s.Value == "" {
		return s.Topic.Name
	}
	return s.Topic.Name + " = " + s.Value
}
