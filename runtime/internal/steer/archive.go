package steer

import (
	"math"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An archive is the known states and the prefixes to them.
type archive struct {
	topics []*topic
	named  map[string]*topic
	cells  []*cell // but for records, which their topics have
	wants  Wants
	runs   int // steered ones

	written, unwritten class
	reserved           uint64 // steps that have wanted only written states

	retired int // instances in wants
}

type topic struct {
	Topic
	slot       int
	class      *class
	values     map[valueOn]*cell
	levels     *levels // if it is ranked
	states     int
	injected   int
	injections uint64
	led        uint64 // new states after its injections
}

// A valueOn is a value of a topic on the servers, or on the clients' machine.
type valueOn struct {
	value   string
	clients bool
}

// A cell is a state, and what has been tried there.
type cell struct {
	topic *topic
	value string
	slot  int // in Wants.states; for a call its index in abi.RareCalls
	score

	prefixes []*prefix
	stored   int // prefixes that the corpus has got
	visitors int // runs that have visited it
	lastIn   int // the latest of those

	tries      []*tries
	injections int
	effort     float64 // injections, and the cost of replaying its prefixes
	sinceFind  int     // injections since one led to a new state
	account            // as the start of a chain
}

// A prefix is a scenario whose last step waits for a state.
type prefix struct {
	*scenario.Scenario
	key      string  // of its snapshot
	before   *prefix // the last one on the same path, or nil
	cost     float64 // of playing it from the start; an estimate until it is proven
	stop     Stop    // at its snapshot
	tries    int
	unplayed bool // from the corpus, and not played yet
	stored   bool
}

const (
	maxPrefixes = 3  // of a state: one may be bound to fail, and more would divide its tries
	enoughTries = 16 // after which a prefix yields to a new one

	// rareOneIn says what is rare: a state that at most one in so many runs visits.
	rareOneIn = 8

	// halvingInjections without a find halve the weight of a state.
	halvingInjections = 32
)

func newArchive(topics []Topic) *archive {
	a := &archive{named: map[string]*topic{}}
	a.wants.On, a.written.scale, a.unwritten.scale = true, 1, 1
	a.Learn(topics)
	return a
}

// Learn adds the topics that are new. A program may declare some during a search.
func (a *archive) Learn(topics []Topic) {
	for _, t := range topics {
		if a.named[t.title()] == nil && len(a.topics) < topicSlots/2 {
			a.addTopic(&topic{Topic: t, values: map[valueOn]*cell{}})
		}
	}
}

func (t *Topic) title() string {
	if t.Call {
		return callName(t.Name)
	}
	return t.Name
}

func (a *archive) addTopic(t *topic) {
	a.topics, a.named[t.title()] = append(a.topics, t), t
	if t.class = a.classOf(t); t.Call {
		a.cell(t, "", false)
		return
	}
	t.slot = a.wants.topic(Key(t.Name))
	a.wants.topics[t.slot] = topicSlot{key: Key(t.Name), valued: t.Valued, changes: t.Changes, grows: true, spans: t.Spans}
	if t.Ranked {
		t.levels = &levels{topic: t, stride: 1}
	}
}

// callName keeps a system call apart from an annotation of the same name.
func callName(name string) string { return "syscall " + name }

// cell returns the cell of a value that is no record, and whether it is new. It is nil if
// there is no room.
func (a *archive) cell(t *topic, value string, clients bool) (c *cell, fresh bool) {
	assert(!t.Ranked, "a record outside its levels")
	if c := t.values[valueOn{value, clients}]; c != nil {
		return c, false
	}
	if topicFull := t.Most > 0 && t.states >= t.Most; topicFull || len(a.cells) >= stateSlots/2 {
		a.wants.topics[t.slot].grows = false
		return nil, false
	}
	c = &cell{topic: t, value: value, score: score{clients: clients}, visitors: 1, lastIn: a.runs}
	if t.Call {
		for abi.RareCalls[c.slot] != t.Name {
			c.slot++
		}
	} else {
		key := stateKey(Key(t.Name), clientsKey(Key(value), clients))
		c.slot = a.wants.state(key)
		a.wants.states[c.slot].key = key
	}
	t.values[valueOn{value, clients}], a.cells, t.class.cells = c, append(a.cells, c), append(t.class.cells, c)
	t.states++
	a.rebalance()
	return c, true
}

// locate returns the cell of any visit, and whether it is new or a record. It is nil if the
// search does not keep that state.
func (a *archive) locate(name, value string, record score) (c *cell, fresh bool) {
	switch t := a.named[name]; {
	case t == nil, t.Ranked && !a.wants.guides(t.slot, record.by):
		return nil, false
	case t.Ranked:
		if c, fresh = t.levels.level(value, record); fresh {
			a.rebalance()
		}
		a.wants.topics[t.slot].best = t.levels.top().rank
		return c, fresh
	default:
		return a.cell(t, value, record.clients)
	}
}

// noteVisits notes the states that the current run has visited.
func (a *archive) noteVisits(l *Monitor) {
	for _, c := range a.cells {
		if !c.topic.Call && l.states[c.slot].seen {
			a.visit(c)
		}
	}
}

func (a *archive) visit(c *cell) {
	if c.lastIn != a.runs {
		c.lastIn = a.runs
		c.visitors++
	}
}

// rare reports whether few runs visit a state. Nothing is rare before there were some.
func (a *archive) rare(c *cell) bool { return !c.topic.Call && c.visitors*rareOneIn <= a.runs }

// weight is a state's claim to effort. A cross of a hundred bins gets ten times that of a cover.
func (c *cell) weight() float64 {
	return c.topic.class.scale * c.topic.Weight / math.Sqrt(float64(c.topic.states))
}

// load orders the states of the sweep: the least goes first. One that brings nothing loses weight.
func (c *cell) load() float64 {
	return (c.effort + 1) * (1 + float64(c.sinceFind)/halvingInjections) / c.weight()
}

func (c *cell) trigger() *scenario.Trigger { return onClients(c.topic.trigger(c.value), c.clients) }

func (t *topic) trigger(value string) *scenario.Trigger {
	if t.Callers != "" {
		return &scenario.Trigger{State: scenario.State{Kind: scenario.Syscall, Name: t.Callers, Value: value}, Nth: 1}
	}
	if t.Call {
		return &scenario.Trigger{State: scenario.State{Kind: scenario.Syscall, Name: t.Name}, Nth: 1}
	}
	if t.Site != nil {
		return siteTrigger(*t.Site)
	}
	return &scenario.Trigger{State: scenario.State{Name: t.Name, Value: value}, Becomes: t.Changes, Nth: 1}
}

// room returns the index at which the cell takes a new prefix, or -1.
func (c *cell) room() int {
	if len(c.prefixes) < maxPrefixes {
		return len(c.prefixes)
	}
	oldest := -1
	for i, p := range c.prefixes {
		if p.tries >= enoughTries && (oldest < 0 || p.price() > c.prefixes[oldest].price()) {
			oldest = i
		}
	}
	return oldest
}

// add adds a prefix at an index of room, and returns the one that it replaces.
func (c *cell) add(i int, p *prefix) (old *prefix) {
	assert(0 <= i && i <= len(c.prefixes) && i < maxPrefixes, "no room for a prefix")
	if i == len(c.prefixes) {
		c.prefixes = append(c.prefixes, nil)
	}
	old, c.prefixes[i] = c.prefixes[i], p
	return old
}

func (c *cell) remove(p *prefix) {
	for i := range c.prefixes {
		if c.prefixes[i] == p {
			c.prefixes = append(c.prefixes[:i], c.prefixes[i+1:]...)
			return
		}
	}
}

// nextPrefix returns the prefix that is next, or nil.
func (c *cell) nextPrefix() (best *prefix) {
	for _, p := range c.prefixes {
		if len(p.Steps) < maxSteps && (best == nil || p.price() <= best.price()) {
			best = p
		}
	}
	return best
}

// value returns that of the state at which the prefix ends.
func (p *prefix) value() string { return p.Steps[len(p.Steps)-1].When.Value }

// price prefers prefixes that have had few tries, and short ones.
func (p *prefix) price() float64 { return float64(p.tries+1) * math.Sqrt(p.cost+1) }

// newPrefix returns the prefix that takes the first steps of a scenario and then waits for a state.
func (s *Search) newPrefix(of *scenario.Scenario, steps int, when *scenario.Trigger, before *prefix, cost float64) *prefix {
	for before != nil && len(before.Steps) > steps {
		before = before.before
	}
	p := *of
	p.Steps = append(of.Steps[:steps:steps], scenario.Step{When: when})
	s.keys++
	return &prefix{Scenario: p.Clone(), key: "prefix " + strconv.Itoa(s.keys), before: before, cost: cost}
}
