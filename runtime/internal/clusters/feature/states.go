//go:build go1.27

package feature

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Topic is an annotation, an item of a covergroup or a system call. Its values are states.
type Topic struct {
	Name    string
	Weight  float64
	Most    int  // values; later ones are ignored
	Written bool // by the user, and of the goal if the search has one
	Ranked  bool // its values are records
	Falls   bool // a smaller record is better
	monitor.Topic

	Goal  string // or ""
	Grid  *Grid  // of an item that has a goal, or nil
	Minor bool   // it is outside the goal of the search, and leaves half of the table to that

	Suspicion string // of which it is a stage, or the near misses or records of one; or ""
	Passed    int    // how many stages of that a run has passed there
	Completes bool   // those are all

	Stage *probe.Stage    // if it is one
	Node  string          // the name after a stage's "on", or ""
	After *Topic          // the next stage, or nil
	Words map[string]bool // the names in the clause if of its annotation; false for those that it negates
	Place []string        // the names of the topics of a stage's annotation: its visits, and its near misses

	RareCall string // the rare system call that it stands for, or ""
	Callers  string // the system call whose callers are its values, or ""

	Led uint64 // the new states that have come after an injection at one of its own

	values map[valueOn]*Feature
	states int
	effort float64 // of all its states
	records
}

// A valueOn is a value of a topic on the servers, or on the clients' machine.
type valueOn struct {
	value   string
	clients bool
}

// callersWeights has the weight of each of abi.DiskCalls as a topic. Three of them are also rare calls.
// A write or a new file mostly has an fsync after it, at which a crash does much the same.
var callersWeights = map[string]float64{"fsync": 1, "rename": 0.5, "truncate": 0.5, "unlink": 0.5, "create": 0.25, "write": 0.25}

// SystemCalls returns the topics of the rare system calls, and those of the callers of disk calls.
func SystemCalls() (all []Topic) {
	const maxCallers = 64
	for _, call := range abi.RareCalls {
		all = append(all, Topic{Name: rareName(call), Weight: 1, RareCall: call})
	}
	for _, call := range abi.DiskCalls {
		t := Topic{Name: monitor.CallersName(call), Weight: callersWeights[call], Most: maxCallers, Callers: call,
			Valued: true}
		all = append(all, t)
	}
	return all
}

// rareName keeps a system call apart from an annotation of the same name.
func rareName(call string) string { return "syscall " + call }

func (t *Table) addTopic(topic Topic) {
	if t.named[topic.Name] != nil || len(t.topics) == monitor.MaxTopics {
		return
	}
	topic.values = map[valueOn]*Feature{}
	if i := slices.IndexFunc(t.topics, topic.follows); i >= 0 {
		t.topics[i].After = &topic
	}
	t.topics, t.named[topic.Name] = append(t.topics, &topic), &topic
	if topic.RareCall != "" {
		t.addRareCall(&topic)
		return
	}
	t.Known.SetTopic(topic.Name, topic.Topic)
	if topic.Ranked {
		topic.anyRecord = t.number(&Feature{Kind: Plain, Topic: &topic}, "", false)
	}
}

// addRareCall adds the one state of a rare system call. Only a claim shows that it has come.
func (t *Table) addRareCall(topic *Topic) {
	call := slices.Index(abi.RareCalls[:], topic.RareCall)
	topic.values[valueOn{}] = t.add(&Feature{Kind: Unwritten, Topic: topic, Trigger: topic.trigger("", false), id: call})
}

// number makes a state known to the monitor.
func (t *Table) number(f *Feature, value string, clients bool) *Feature {
	f.id, t.states = len(t.states), append(t.states, f)
	t.Known.AddState(f.id, f.Topic.Name, value, clients)
	return f
}

func (t *Topic) kind() Kind {
	if t.Written {
		return Written
	}
	return Unwritten
}

// state returns the feature of a value that is no record, or nil if the table has no room for it.
func (t *Table) state(topic *Topic, value string, clients bool) *Feature {
	if f := topic.values[valueOn{value, clients}]; f != nil {
		return f
	}
	if topic.Most > 0 && topic.states >= topic.Most || len(t.states) == monitor.MaxStates || topic.Minor && len(t.states) >= monitor.MaxStates/2 {
		topic.Full = true
		t.Known.SetTopic(topic.Name, topic.Topic)
		return nil
	}
	f := t.add(&Feature{Kind: topic.kind(), Topic: topic, Trigger: topic.trigger(value, clients)})
	topic.values[valueOn{value, clients}], f.at = f, topic.Grid.hit(value)
	topic.states++
	return t.number(f, value, clients)
}

func (t *Topic) trigger(value string, clients bool) *scenario.Trigger {
	trigger := &scenario.Trigger{Name: t.Name, Value: value, Becomes: t.Changes, Nth: 1}
	if call := t.RareCall + t.Callers; call != "" {
		trigger.Kind, trigger.Name = scenario.Syscall, call
	}
	if clients {
		trigger.On = scenario.Machines(scenario.Clients)
	}
	return trigger
}

// topicOf returns the topic that a trigger waits for, or nil. The trigger may be nil.
func (t *Table) topicOf(trigger *scenario.Trigger) *Topic {
	switch {
	case trigger == nil:
		return nil
	case trigger.Kind == scenario.Annotation:
		return t.named[trigger.Name]
	case trigger.Kind == scenario.Syscall && trigger.Value == "":
		return t.named[rareName(trigger.Name)]
	case trigger.Kind == scenario.Syscall:
		return t.named[monitor.CallersName(trigger.Name)]
	}
	return nil
}

// IsOnClients reports whether a trigger waits for a visit on the clients' machine.
func IsOnClients(t *scenario.Trigger) bool {
	return len(t.On.Names) == 1 && t.On.Names[0] == scenario.Clients
}

// NoteStates notes the states that the run has visited since its last pause, up to a point. It calls
// credit for each written topic that a request has visited.
func (t *Table) NoteStates(m *monitor.Monitor, at Point, credit func(request int, topic *Topic)) {
	note := func(f *Feature, when monitor.Moment) {
		if f == nil {
			return
		}
		at.Step, at.server, at.passage = when.Step, when.Server, t.notePassage(f.Topic, when.Server)
		t.reach(f, at, !f.Topic.Spans || !at.Over)
		if when.Request != 0 && f.Topic.Written {
			credit(when.Request, f.Topic)
		}
	}
	for _, v := range m.Visits() {
		note(t.states[v.State], v.Moment)
	}
	news := m.News()
	for i := range news {
		note(t.locate(&news[i]), news[i].Moment)
	}
}

// locate returns the feature of a visit, or nil if the table does not keep it.
func (t *Table) locate(n *monitor.News) *Feature {
	switch topic := t.named[n.Name.View()]; {
	case topic == nil:
		return nil
	case topic.Ranked:
		return t.record(topic, n)
	default:
		return t.state(topic, n.Value.String(), n.Clients)
	}
}

// Claimant returns the feature that has claimed the open step, and the trigger that the step gets.
// RareCall is the system call that has claimed it, or "" if the monitor knows the visit.
func (t *Table) Claimant(m *monitor.Monitor, rareCall string, at Point) (*Feature, *scenario.Trigger) {
	if rareCall != "" {
		f := t.named[rareName(rareCall)].values[valueOn{}]
		f.Topic.states = 1
		t.reach(f, at, true)
		return f, f.Topic.trigger("", false)
	}
	n := &m.Claimed
	if site, ok := monitor.SiteOf(n.Name.View()); ok {
		return t.site(site), t.siteTrigger(site, n.Clients)
	}
	f, topic := t.locate(n), t.named[n.Name.View()]
	switch {
	case f != nil:
		t.reach(f, at, true)
	case topic.Ranked:
		f = topic.anyRecord
	default: // the table is full, but a step can still act here
		f = &Feature{Kind: Plain, Topic: topic}
	}
	return f, topic.trigger(n.Value.String(), n.Clients)
}

// Describe adds the states and sites to a report.
func (t *Table) Describe(s *wire.Steering) {
	for _, topic := range t.topics {
		if topic.Callers == "" || topic.states > 0 { // the program need not make every call
			addTopic(s, topic.describe())
		}
	}
	t.describeSites(s)
}

func addTopic(s *wire.Steering, t wire.Topic) {
	s.States, s.Struck, s.Strikes = s.States+t.States, s.Struck+t.Struck, s.Strikes+t.Strikes
	s.Topics = append(s.Topics, t)
}

func (t *Topic) describe() wire.Topic {
	d := wire.Topic{Name: t.Name, States: t.states, Led: t.Led, Struck: t.forgotten.Struck, Strikes: t.forgotten.Strikes}
	for _, f := range t.values {
		f.countStrikes(&d)
	}
	if t.Ranked {
		t.describeRecords(&d)
	}
	return d
}

func (f *Feature) countStrikes(d *wire.Topic) {
	d.Struck += min(f.Injections, 1)
	d.Strikes += uint64(f.Injections)
}
