//go:build go1.27

package monitor

// Limits of what a search can know. The hash tables are at most half full.
const (
	MaxTopics  = 1 << 10
	MaxStates  = 1 << 11
	maxRetired = 1 << 9
)

// Known is the topics and states that a search knows. It changes seldom, so a [Monitor] copies it only
// when it has.
type Known struct {
	version uint64
	topics  [2 * MaxTopics]topicSlot
	states  [2 * MaxStates]stateSlot

	retired    [2 * maxRetired]uint64 // the instances whose records no longer count
	numRetired int
}

// A Topic says which visits of an annotation count. Its values are states, or else records.
type Topic struct {
	Valued  bool // a visit without a value cannot be named, and does not count
	Changes bool // only visits that change the value count
	Spans   bool // only the harness sees all its visits, so none can claim a step
	Full    bool // new values are ignored

	Least, Best uint64 // the ranks of the lowest and the highest record that the search keeps
}

type topicSlot struct {
	Topic
	key     uint64
	retired bool // for all instances
}

type stateSlot struct {
	key uint64
	id  int
}

// SetTopic adds a topic, or changes it.
func (k *Known) SetTopic(name string, t Topic) {
	slot := &k.topics[k.topic(Key(name))]
	slot.Topic, slot.key = t, Key(name)
	k.version++
}

// AddState gives a state a number below [MaxStates]. For a topic of records, the state without a value
// stands for any record of the current run.
func (k *Known) AddState(id int, name, value string, clients bool) {
	key := stateKey(Key(name), Key(value), clients)
	k.states[k.state(key)] = stateSlot{key, id}
	k.version++
}

// Retire makes the monitor ignore the records of an instance. When there are too many such instances,
// it ignores the whole topic.
func (k *Known) Retire(name string, by uint64) {
	k.version++
	if k.numRetired == maxRetired {
		k.topics[k.topic(Key(name))].retired = true
		return
	}
	i, key := k.instance(Key(name), by)
	k.retired[i] = key
	k.numRetired++
}

// Guides reports whether the records of an instance still count.
func (k *Known) Guides(name string, by uint64) bool { return k.guides(Key(name), by) }

func (k *Known) guides(name, by uint64) bool {
	i, _ := k.instance(name, by)
	return k.retired[i] == 0 && !k.topics[k.topic(name)].retired
}

// Key returns what stands for the name or value of a state. That of "" is 0, which is any.
func Key(text string) uint64 {
	if text == "" {
		return 0
	}
	h := uint64(0xcbf29ce484222325) // FNV-1a
	for i := 0; i < len(text); i++ {
		h = (h ^ uint64(text[i])) * fnvPrime
	}
	return h | 1
}

const fnvPrime = 0x100000001b3

// stateKey combines the keys of a name and a value. A state on the clients' machine is another one
// than the same on a server.
func stateKey(name, value uint64, clients bool) uint64 {
	if clients {
		value = ^value
	}
	return (name*fnvPrime ^ value) | 1
}

// spread scatters keys whose texts differ only in their last byte.
func spread(key uint64) int { return int(key * 0x9e3779b97f4a7c15 >> 40) }

// topic returns the slot of a key, or the free one where it belongs.
func (k *Known) topic(key uint64) int {
	i := spread(key) % len(k.topics)
	for k.topics[i].key != key && k.topics[i].key != 0 {
		i = (i + 1) % len(k.topics)
	}
	return i
}

// state is like topic, for a state.
func (k *Known) state(key uint64) int {
	i := spread(key) % len(k.states)
	for k.states[i].key != key && k.states[i].key != 0 {
		i = (i + 1) % len(k.states)
	}
	return i
}

// instance is like topic, for an instance of a topic of records. It also returns the key.
func (k *Known) instance(name, by uint64) (slot int, key uint64) {
	key = stateKey(name, by<<1, false)
	i := spread(key) % len(k.retired)
	for k.retired[i] != key && k.retired[i] != 0 {
		i = (i + 1) % len(k.retired)
	}
	return i, key
}
