package steer

import (
	"math"
	"strconv"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An atlas is the known states and the ways to them.
type atlas struct {
	topics []*topic
	named  map[string]*topic
	cells  []*cell // but for records, which are on their ladders
	wants  Wants
	trips  int

	retired int // instances in wants
}

type topic struct {
	Topic
	slot    int
	values  map[string]*cell
	ladder  *ladder // if it is ranked
	states  int
	struck  int
	strikes uint64
	led     uint64 // new states after its strikes
}

// A cell is a state, and what has been tried there.
type cell struct {
	topic *topic
	value string
	slot  int // in Wants.states; for a call its index in abi.RareCalls
	score     // of a record

	ways   []*way
	stored int // ways that the corpus has got
	met    int // trips that have visited it
	lastIn int // the latest of those

	tries   tries
	strikes int
	effort  float64 // strikes, and the cost of playing its ways again
	barren  int     // strikes since one brought something
	account         // as the start of a chain
}

// A way is a scenario whose last step waits for a state.
type way struct {
	*scenario.Scenario
	key     string  // of its snapshot
	before  *way    // the last one on the same path, or nil
	cost    float64 // of playing it from the start; an estimate until it is proven
	stop    Stop    // at its snapshot
	tries   int
	foreign bool // from the corpus, and not played yet
	stored  bool
}

const (
	maxWays   = 3  // of a state
	wornTries = 16 // after which a way yields to a new one

	// rareTrips says what is rare: a state that at most one in so many trips visits.
	rareTrips = 8

	// barrenStrikes halve the weight of a state.
	barrenStrikes = 32
)

func newAtlas(topics []Topic) *atlas {
	a := &atlas{named: map[string]*topic{}}
	a.wants.On = true
	a.Learn(topics)
	return a
}

// Learn adds the topics that are new. A program may declare some during a search.
func (a *atlas) Learn(topics []Topic) {
	for _, t := range topics {
		if a.named[t.title()] == nil && len(a.topics) < topicSlots/2 {
			a.addTopic(&topic{Topic: t, values: map[string]*cell{}})
		}
	}
}

func (t *Topic) title() string {
	if t.Call {
		return callName(t.Name)
	}
	return t.Name
}

func (a *atlas) addTopic(t *topic) {
	a.topics, a.named[t.title()] = append(a.topics, t), t
	if t.Call {
		a.cell(t, "")
		return
	}
	t.slot = a.wants.topic(Key(t.Name))
	a.wants.topics[t.slot] = topicSlot{key: Key(t.Name), valued: t.Valued, changes: t.Changes, grows: true, spans: t.Spans}
	if t.Ranked {
		t.ladder = &ladder{topic: t, stride: 1}
	}
}

// callName keeps a system call apart from an annotation of the same name.
func callName(name string) string { return "syscall " + name }

// cell returns the cell of a value that is no record, and whether it is new. It is nil if
// there is no room.
func (a *atlas) cell(t *topic, value string) (c *cell, fresh bool) {
	if c := t.values[value]; c != nil {
		return c, false
	}
	if t.Most > 0 && t.states >= t.Most || len(a.cells) >= stateSlots/2 {
		a.wants.topics[t.slot].grows = false
		return nil, false
	}
	c = &cell{topic: t, value: value, met: 1, lastIn: a.trips}
	if t.Call {
		for abi.RareCalls[c.slot] != t.Name {
			c.slot++
		}
	} else {
		key := stateKey(Key(t.Name), Key(value))
		c.slot = a.wants.state(key)
		a.wants.states[c.slot].key = key
	}
	t.values[value], a.cells = c, append(a.cells, c)
	t.states++
	return c, true
}

// locate returns the cell of any visit, and whether it is new or a record. It is nil if the
// search does not keep that state.
func (a *atlas) locate(name, value string, record score) (c *cell, fresh bool) {
	switch t := a.named[name]; {
	case t == nil, t.Ranked && !a.wants.guides(t.slot, record.by):
		return nil, false
	case t.Ranked:
		c, fresh = t.ladder.level(value, record)
		a.wants.topics[t.slot].best = t.ladder.top().rank
		return c, fresh
	default:
		return a.cell(t, value)
	}
}

// meet notes the states that the current trip has visited.
func (a *atlas) meet(l *Monitor) {
	for _, c := range a.cells {
		if !c.topic.Call && l.states[c.slot].seen {
			a.visit(c)
		}
	}
}

func (a *atlas) visit(c *cell) {
	if c.lastIn != a.trips {
		c.lastIn = a.trips
		c.met++
	}
}

// rare reports whether few trips visit a state. Nothing is rare before there were some.
func (a *atlas) rare(c *cell) bool { return !c.topic.Call && c.met*rareTrips <= a.trips }

// weight is a state's claim to effort. A cross of a hundred bins gets ten times that of a cover.
func (c *cell) weight() float64 { return c.topic.Weight / math.Sqrt(float64(c.topic.states)) }

// load orders the states of the sweep: the least goes first. One that brings nothing loses weight.
func (c *cell) load() float64 {
	return (c.effort + 1) * (1 + float64(c.barren)/barrenStrikes) / c.weight()
}

func (c *cell) trigger() *scenario.Trigger { return c.topic.trigger(c.value) }

func (t *topic) trigger(value string) *scenario.Trigger {
	if t.Call {
		return &scenario.Trigger{State: scenario.State{Kind: scenario.Syscall, Name: t.Name}, Nth: 1}
	}
	if t.Func {
		return &scenario.Trigger{State: scenario.State{Kind: scenario.Func, Name: strings.TrimPrefix(t.Name, ijon.FuncPrefix)}, Nth: 1}
	}
	return &scenario.Trigger{State: scenario.State{Name: t.Name, Value: value}, Becomes: t.Changes, Nth: 1}
}

// room returns the index at which the cell takes a new way, or -1.
func (c *cell) room() int {
	if len(c.ways) < maxWays {
		return len(c.ways)
	}
	worn := -1
	for i, w := range c.ways {
		if w.tries >= wornTries && (worn < 0 || w.price() > c.ways[worn].price()) {
			worn = i
		}
	}
	return worn
}

// add adds a way at an index of room, and returns the one that it replaces.
func (c *cell) add(i int, w *way) (old *way) {
	if i == len(c.ways) {
		c.ways = append(c.ways, nil)
	}
	old, c.ways[i] = c.ways[i], w
	return old
}

func (c *cell) remove(w *way) {
	for i := range c.ways {
		if c.ways[i] == w {
			c.ways = append(c.ways[:i], c.ways[i+1:]...)
			return
		}
	}
}

// way returns the way that is next, or nil.
func (c *cell) way() (best *way) {
	for _, w := range c.ways {
		if len(w.Steps) < maxSteps && (best == nil || w.price() <= best.price()) {
			best = w
		}
	}
	return best
}

// value returns that of the state at which the way ends.
func (w *way) value() string { return w.Steps[len(w.Steps)-1].When.Value }

// price prefers ways that have had few tries, and short ones.
func (w *way) price() float64 { return float64(w.tries+1) * math.Sqrt(w.cost+1) }

// newWay returns the way that takes the first steps of a scenario and then waits for a state.
func (s *Search) newWay(of *scenario.Scenario, steps int, when *scenario.Trigger, before *way, cost float64) *way {
	for before != nil && len(before.Steps) > steps {
		before = before.before
	}
	w := *of
	w.Steps = append(of.Steps[:steps:steps], scenario.Step{When: when})
	s.keys++
	return &way{Scenario: w.Clone(), key: "way " + strconv.Itoa(s.keys), before: before, cost: cost}
}
