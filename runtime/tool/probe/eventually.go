//go:build go1.27

package probe

import (
	"fmt"
	"reflect"
	"strconv"
	"sync/atomic"
	"time"
)

// Eventually is the antecedent of a bounded implication: it opens an obligation, which the next
// [Fulfill] with the same key meets, on any machine. The run fails if that takes longer than
// [Annotation.Within]. Of several open obligations of a key the oldest counts. Pos and key, the
// values of which by is made, are for the report.
//
// The time is simulated, and no clock's skew changes it. It counts only while a majority of the servers
// is up and connected, with no fault on them or their links to the clients, and begins again whenever a
// fault begins or ends, or a process starts or ends. So the consequent has to be something that a
// majority can do. If the servers run several programs, those of one may lack a minority. What becomes
// of an obligation whose own machine is not in the majority depends on its [Survival]. While a machine
// is upgraded to a release without annotations, all are dropped.
//
// A machine may be behind the others, as a deposed leader is. So the latest consequent of a key, if
// it was on another machine, also meets one obligation that comes after it, unless it has met one of
// that machine before. That counts as early, and not as met: if most are, add to the key what
// tells one occasion from the next.
//
// Without a key, that consequent may belong to an earlier occasion, as the election of a leader does
// that has died since. So it counts only while its process runs and is in the majority, and only for
// as long as the other machine may be behind: for Within after it, or after the latest fault. If
// that process is cut off, the obligation stays open until it is back.
//
// When its checks are done, a run goes on until the obligations that are open then have ended.
//
// Only a simulated cluster has the clock for all this. Anywhere else an obligation never fails, and
// only the bins opened and met count; met may miss some when many keys are open.
func Eventually(id ID, by uint64, pos string, key ...any) {
	if !counting {
		return
	}
	hitBin(propertyBin[id] + openedBin)
	if monitored() {
		o := Obligation{ID: id, Verb: VerbEventually, By: by, Pos: pos}
		o.setKey(key)
		world.Monitor(o)
	} else if open := openAlone(id, by); open != nil {
		open.Store(keyOf(id, by))
	}
	visit(VisitAntecedent, id, by, 0)
}

// Fulfill is the consequent of [Eventually].
func Fulfill(id ID, by uint64) {
	if !counting {
		return
	}
	if monitored() {
		world.Monitor(Obligation{ID: id, Verb: VerbFulfill, By: by})
	} else if open := openAlone(id, by); open != nil && open.CompareAndSwap(keyOf(id, by), 0) {
		hitBin(propertyBin[id] + uint32(Met))
	}
	visit(VisitPlace, id, 0, 0)
}

// Waive drops the obligation of a key that this machine has opened, if there is one.
func Waive(id ID, by uint64) {
	if counting && monitored() {
		world.Monitor(Obligation{ID: id, Verb: VerbWaive, By: by})
	}
}

// WaiveAll is [Waive] for every key.
func WaiveAll(id ID) {
	if counting && monitored() {
		world.Monitor(Obligation{ID: id, Verb: VerbWaive, AnyKey: true})
	}
}

// DeclareEventually is like [Declare] for an annotation that the harness passes to [Eventually],
// [Fulfill] and [Waive]. It panics if the time is not positive.
func DeclareEventually(name string, within time.Duration, survives Survival) ID {
	if within <= 0 {
		panic(fmt.Sprintf("ijon: DeclareEventually(%q, %v): the time must be positive", name, within))
	}
	id := Declare(VerbEventually, name)
	declared.Lock()
	defer declared.Unlock()
	a := &declared.all[id]
	a.Within, a.Survives = within, survives
	return id
}

// A Survival says what an obligation outlasts.
type Survival string

// The survivals. The clients are in every majority.
const (
	// SurvivesNothing drops it as soon as every majority with its machine has a fault or a machine that is down.
	SurvivesNothing Survival = ""
	// SurvivesPartition drops it when its process ends. Its time counts only while that is in the majority.
	SurvivesPartition Survival = "partition"
	// SurvivesCrash leaves it to any majority.
	SurvivesCrash Survival = "crash"
)

// AntecedentName returns the name of a [NamedVisit] of [Eventually]. That of the
// annotation stands for [Fulfill].
func (a *Annotation) AntecedentName() string { return "eventually(" + a.StateName() + ")" }

// An Obligation is what [World.Monitor] is told of a call of [Eventually], [Fulfill] or [Waive].
type Obligation struct {
	ID     ID
	Verb   Verb
	By     uint64
	AnyKey bool // of a waive

	// Of an antecedent:
	Pos string
	Key [48]byte // the beginning of its text, padded with zeros; an array does not escape to the heap
}

func (o *Obligation) setKey(values []any) {
	n := 0
	for i, value := range values {
		if i > 0 {
			n += copy(o.Key[n:], ", ")
		}
		var digits [24]byte
		text := digits[:0]
		switch v := reflect.ValueOf(value); {
		case v.Kind() == reflect.String:
			n += copy(o.Key[n:], v.String())
		case v.Kind() == reflect.Bool:
			text = strconv.AppendBool(text, v.Bool())
		case v.CanInt():
			text = strconv.AppendInt(text, v.Int(), 10)
		case v.CanUint():
			text = strconv.AppendUint(text, v.Uint(), 10)
		default:
			text = strconv.AppendUint(append(text, '#'), uint64(uint16(o.By)), 16)
		}
		n += copy(o.Key[n:], text)
	}
}

func monitored() bool { return world != nil && world.Monitor != nil }

// openAlone returns where a process without a monitor notes that a key is open, or nil. Keys share
// a few instances, to leave room for those of state and agree.
func openAlone(id ID, by uint64) *atomic.Uint64 {
	const shared = 64
	if i := insts.find(id, mix(by)%shared); i >= 0 {
		return &insts.now[i]
	}
	return nil
}

// An Ending is how an obligation has ended. Each has a bin.
type Ending uint32

// The endings.
const (
	Met     Ending = iota
	Late           // it fails the run
	Early          // by a consequent that came before it
	Dropped        // by a fault, or by Waive

	openedBin = uint32(iota)
)

var eventuallyBins = [...]Bin{
	Met: {Name: "met"}, Late: {Name: "late", Kind: Never},
	Early: {Name: "early", Kind: Info}, Dropped: {Name: "dropped", Kind: Info}, openedBin: {Name: "opened", Kind: Info},
}

func (e Ending) String() string { return eventuallyBins[e].Name }

// Ended counts an obligation for the monitor, which has seen it take some time. If it was met, and is
// the nearest miss so far, Ended returns the visit for that: only the monitor knows on which machine it was.
func (Run) Ended(id ID, how Ending, took time.Duration) (nearMiss NamedVisit, ok bool) {
	hitBin(propertyBin[id] + uint32(how))
	if how != Met {
		return NamedVisit{}, false
	}
	a, i := describe(id), slots.find(id, nearKey)
	distance := percentLeft(took, a.Within)
	if i < 0 || farthest-distance < slots.value[i].Load() {
		return NamedVisit{}, false
	}
	aside(func() { near(id, distance) }) // which takes a lock if there is a timeline
	return nearVisit(&a, slots.value[i].Load()), !a.Observe
}

// percentLeft is the distance of an obligation from being late, from 1 to 100.
func percentLeft(took, within time.Duration) uint64 {
	if took >= within {
		return 1
	}
	return 100 - uint64(100*float64(took)/float64(within))
}
