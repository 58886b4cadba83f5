//go:build go1.27

package probe

import "slices"

// The bounds on the instances of a group that are known at once. When there are more, one that was not sampled for long
// is forgotten. A group with a never bin is a check, and the run is then not decided.
const (
	maxLive    = 256
	maxChecked = 1 << 16
	maxCrossed = 1 << 12 // of a check with a cross of two instances, whose sample visits all others
)

// live is the instances of a group and their state, a few words each. It has room
// for maxLive when the group is declared, so that only a larger check allocates.
type live struct {
	words  int      // of an instance
	state  []uint64 // of all instances
	key    []uint64
	object []any   // keeps the instance that is an address from being another one
	next   []int32 // instance with the same hash, plus 1
	head   []int32 // by hash: instance, plus 1
	again  []bool  // whether it was sampled again since the hand was there
	hand   int     // goes round the instances when there is no room for more
	n      int

	forgot, forgotInRun bool // one of them, in the life of the process and since clear
}

func (l *live) make(words int) {
	l.words = words
	if words > 0 {
		l.grow(maxLive)
	}
}

// grow makes room for n further instances. The room is always a power of two.
func (l *live) grow(n int) {
	l.state = slices.Concat(l.state, make([]uint64, n*l.words))
	l.key = slices.Concat(l.key, make([]uint64, n))
	l.object = slices.Concat(l.object, make([]any, n))
	l.again = slices.Concat(l.again, make([]bool, n))
	l.next, l.head = make([]int32, len(l.key)), make([]int32, 2*len(l.key))
	for i := range l.n {
		l.link(i)
	}
}

// headOf returns the beginning of the list that has a key.
func (l *live) headOf(key uint64) *int32 { return &l.head[mix(key)&uint64(len(l.head)-1)] }

// find finds or makes an instance. If it knows most already, it forgets one.
func (l *live) find(key uint64, object any, most int) int {
	for i := *l.headOf(key); i != 0; i = l.next[i-1] {
		if l.key[i-1] == key {
			l.again[i-1] = true
			return int(i - 1)
		}
	}
	i := l.n
	if i < most {
		if i == len(l.key) {
			l.grow(i)
		}
		l.n++
	} else {
		i = l.oldest()
		l.unlink(i)
		l.forgot, l.forgotInRun = true, true
	}
	l.again[i] = false
	l.key[i], l.object[i] = key, object
	l.link(i)
	clear(l.of(i))
	return i
}

// oldest is an instance that was not sampled for a turn of the hand, as a page
// is chosen in a cache with second chances.
func (l *live) oldest() int {
	for {
		i := l.hand
		l.hand = (l.hand + 1) % l.n
		if !l.again[i] {
			return i
		}
		l.again[i] = false
	}
}

// link puts an instance into the list of its hash.
func (l *live) link(i int) {
	head := l.headOf(l.key[i])
	l.next[i], *head = *head, int32(i+1)
}

// unlink takes an instance out of the list of its hash.
func (l *live) unlink(i int) {
	at := l.headOf(l.key[i])
	for *at != int32(i+1) {
		at = &l.next[*at-1]
	}
	*at = l.next[i]
}

// of is the state of an instance.
func (l *live) of(i int) []uint64 { return l.state[i*l.words : (i+1)*l.words] }

// clear forgets all instances.
func (l *live) clear() {
	for i := 0; i < l.n; i++ {
		*l.headOf(l.key[i]) = 0
		l.object[i] = nil
	}
	l.n, l.hand, l.forgotInRun = 0, 0, false
}
