//go:build go1.27

package probe

import (
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
)

// maxBins bounds the bins of a program: room for their counters is there
// before the first run, so that a hit never allocates.
const maxBins = 1 << 20

// program is everything of the program that has bins: what the rewriter
// injected, then what a harness declared, in the order of declaration.
var program registry

type registry struct {
	sync.Mutex
	loaded   bool
	items    []Item
	titles   []string // of the items, so that a visit need not build one
	owner    []int32  // index in items, of each bin
	groups   []*Group
	injected []*Group // the first of them, which SampleGroup reads without a lock
	byKey    map[string]*Group

	// sampled is the head of the list of the groups that the run has sampled. The others cost a run nothing.
	sampled atomic.Pointer[Group]
}

// load adds what the rewriter injected. Nobody pays for that in a program that
// is not observed.
func (r *registry) load() {
	if r.loaded {
		return
	}
	r.loaded = true
	r.items = slices.Grow(r.items, len(injected.Annotations))
	for id, a := range injected.Annotations {
		r.addProperty(ID(id), a)
	}
	for i := range injected.Groups {
		if _, err := r.addGroup(&injected.Groups[i]); err != nil {
			panic("ijon: injected " + err.Error())
		}
	}
	r.injected = r.groups
	for i := range injected.Suspicions {
		r.addSuspicion(&injected.Suspicions[i])
	}
}

// add adds an item whose bins come next.
func (r *registry) add(item Item) {
	for range item.Bins {
		r.owner = append(r.owner, int32(len(r.items)))
	}
	r.items = append(r.items, item)
	r.titles = append(r.titles, item.Title())
}

// room is an error when the program cannot have n more bins.
func (r *registry) room(n int) error {
	if n > maxBins-len(r.owner) {
		return fmt.Errorf("%d bins, and the program has %d already: more than %d (cross fewer points, or fewer bins of them)", n, len(r.owner), maxBins)
	}
	return nil
}

// addGroup adds a group and its items. The same spec a second time is the same
// group.
func (r *registry) addGroup(spec *GroupSpec) (*Group, error) {
	b := newBuilder(spec, len(r.owner))
	if old := r.byKey[b.key]; old != nil {
		if reflect.DeepEqual(old.spec, spec) {
			return old, nil
		}
		return nil, fmt.Errorf("group %s: declared twice, and not alike", spec.Name)
	}
	err := b.build()
	if err == nil {
		err = r.room(b.next - len(r.owner))
	}
	if err != nil {
		return nil, fmt.Errorf("group %s: %v", spec.Name, err)
	}
	for _, item := range b.items {
		if item.instanced() {
			b.group.instanced = append(b.group.instanced, len(r.items))
			b.group.forbids = b.group.forbids || HasNever(item.Bins)
		}
		r.add(item)
	}
	if r.byKey == nil {
		r.byKey = make(map[string]*Group)
	}
	r.byKey[b.key] = b.group
	b.group.number = len(r.groups)
	r.groups = append(r.groups, b.group)
	return b.group, nil
}

func (r *registry) declareGroup(spec *GroupSpec) (*Group, error) {
	r.Lock()
	defer r.Unlock()
	r.load()
	g, err := r.addGroup(spec)
	if err == nil {
		r.grown()
	}
	return g, err
}

// grown is called when something was declared.
func (r *registry) grown() {
	if c := coverage; c != nil {
		if err := c.describe(r.items, len(r.owner)); err != nil {
			dieUncovered(err)
		}
	}
}

// find is the item that a bin belongs to, and the bin.
func (r *registry) find(bin uint32) (*Item, *Bin) {
	r.Lock()
	defer r.Unlock()
	item := &r.items[r.owner[bin]]
	return item, &item.Bins[int(bin)-item.First]
}

// visitOf returns the visit of a bin by an instance. A bin that is just for information does not count.
func (r *registry) visitOf(bin uint32, by uint64) (v NamedVisit, counts bool) {
	r.Lock()
	defer r.Unlock()
	owner := r.owner[bin]
	item := &r.items[owner]
	info := &item.Bins[int(bin)-item.First]
	return NamedVisit{Name: r.titles[owner], Value: info.Name, By: by, Holds: item.Kind == "point"}, info.Kind != Info
}

// allGroups returns the groups so far, for use without the lock.
func (r *registry) allGroups() []*Group {
	r.Lock()
	defer r.Unlock()
	return r.groups
}

// noteSampled adds a group to r.sampled, unless it is there.
func (r *registry) noteSampled(g *Group) {
	if g.isSampled.Load() || g.isSampled.Swap(true) {
		return
	}
	for {
		g.next = r.sampled.Load()
		if r.sampled.CompareAndSwap(g.next, g) {
			return
		}
	}
}

// forget forgets the instances of all groups, and the attempts of suspicions.
func (r *registry) forget() {
	matcher.clear()
	for g := r.sampled.Swap(nil); g != nil; {
		next := g.next
		g.isSampled.Store(false)
		g.forget()
		g = next
	}
}
