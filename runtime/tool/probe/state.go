//go:build go1.27

package probe

import "sync/atomic"

const numInstances = 1 << 12

// instances holds the situation of each instance of each group of a run, in
// open addressing. For an agree annotation that is the first value of each key,
// and its action the event in which it came.
type instances struct {
	key    [numInstances]atomic.Uint64 // hash of (group, by); 0 free
	now    [numInstances]atomic.Uint64 // situation; 0 none yet
	action [numInstances]atomic.Uint64 // being applied; 0 none
	list   list
}

var insts instances

// clear forgets the instances of the run.
func (in *instances) clear() {
	for i := range in.list.all {
		in.now[i].Store(0)
		in.action[i].Store(0)
		in.key[i].Store(0)
	}
	in.list.empty()
}

func (in *instances) save(to []uint64) []uint64 {
	for i := range in.list.all {
		to = append(to, i, in.key[i].Load(), in.now[i].Load(), in.action[i].Load())
	}
	return to
}

func (in *instances) load(from []uint64) {
	for ; len(from) > 0; from = from[4:] {
		i := from[0]
		in.list.add(i)
		in.key[i].Store(from[1])
		in.now[i].Store(from[2])
		in.action[i].Store(from[3])
	}
}

// find finds or makes an instance; -1 when there are too many.
func (in *instances) find(group ID, by uint64) int {
	i, fresh := claim(in.key[:], group, by)
	if fresh {
		in.list.add(uint64(i))
	}
	return i
}

// wholeGroup is the key of the action of all instances of a group.
const wholeGroup = 0x67726F7570

// State reports that an instance of a group is now in the state with the given hash.
// Progress is a new triple of previous state, new state and action. An instance's
// first state in a run has no predecessor.
func State(group ID, by, hash uint64) {
	if !on {
		return
	}
	i := insts.find(group, by)
	if i < 0 {
		return
	}
	now := some(hash)
	before := swap(&insts.now[i], now)
	action := insts.action[i].Load()
	if action == 0 {
		if g := insts.find(group, wholeGroup); g >= 0 {
			action = insts.action[g].Load()
		}
	}
	if Tracing() {
		noteOfGroup(group, hash, false)
	}
	step := HashUint(HashUint(now, before), action)
	if touch(group, step) && Tracing() {
		traceState(group, before, now, action)
	}
	visit(VisitValue, group, by, hash)
}

// Action names the operation that is being applied to all instances of a
// group, until the next Action.
func Action(group ID, hash uint64) { ActionBy(group, wholeGroup, hash) }

// ActionBy is Action for one instance.
func ActionBy(group ID, by, hash uint64) {
	if !on {
		return
	}
	if i := insts.find(group, by); i >= 0 {
		insts.action[i].Store(some(hash))
	}
	if Tracing() {
		noteOfGroup(group, hash, true)
	}
}

// swap is [atomic.Uint64.Swap] for a word that seldom changes. A load is much cheaper than a store.
func swap(word *atomic.Uint64, value uint64) (old uint64) {
	if word.Load() == value {
		return value
	}
	return word.Swap(value)
}

// some is a hash that is not 0, because 0 means that there is none.
func some(hash uint64) uint64 { return max(hash, 1) }
