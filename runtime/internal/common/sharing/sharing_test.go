//go:build go1.27

package sharing

import (
	"sync"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// own declares a variable as the instrumented copy does, and returns the crossing of a write to it.
func own(t *testing.T, d Declaration) *Crossing {
	d.Name, d.Group = t.Name(), t.Name()
	t.Cleanup(func() { delete(groups, d.Group) })
	return &Crossing{Name: d.Name, Of: new(Variable).Own(d)}
}

// begin starts a run in which the first of two nodes is at work.
func begin(t *testing.T, accepted ...string) {
	Begin(Run{Nodes: 2, Accepted: accepted})
	Restart(0)
	draw.SetInNode(true)
	t.Cleanup(func() {
		draw.SetInNode(false)
		End()
	})
}

func TestEachStartHasItsOwnValue(t *testing.T) {
	lists := map[int][]int{0: {7}}
	write := own(t, Declaration{Pointer: &lists, Copy: Deep})
	next := func(want int) {
		t.Helper()
		write.Crosses()
		if lists[0][0]++; lists[0][0] != want {
			t.Errorf("got %d, want %d", lists[0][0], want)
		}
	}
	for range 2 {
		begin(t)
		next(8)
		Restart(1)
		next(8)
		Enter(0)
		next(9)
		Restart(0)
		next(8)
		Enter(1)
		next(9)
		End()
		if lists[0][0] != 7 || len(Unaccepted()) > 0 {
			t.Errorf("the run leaves %v, with the crossings %v", lists, Unaccepted())
		}
	}
}

func TestAcceptedVariableIsShared(t *testing.T) {
	n := 0
	write := own(t, Declaration{Pointer: &n, Copy: Deep})
	begin(t, t.Name())
	for node := range 2 {
		Restart(node)
		write.Crosses()
		n++
	}
	if n != 2 || len(Unaccepted()) > 0 {
		t.Errorf("n is %d, and the crossings are %v", n, Unaccepted())
	}
}

func TestInitializerCountsUntilOtherCodeUsesVariable(t *testing.T) {
	p := new(int)
	original := p
	write := own(t, Declaration{Pointer: &p, Init: func() { p = new(int) }, Copy: Deep})
	for _, isShared := range []bool{false, true} {
		begin(t)
		write.Crosses()
		if (p == original) != isShared || (len(Unaccepted()) == 1) != isShared {
			t.Errorf("want shared %t, got %t with the crossings %v", isShared, p == original, Unaccepted())
		}
		draw.SetInNode(false)
		End()
		write.Of.Use()
	}
}

func TestLockThatTwoNodesHoldSpoilsRun(t *testing.T) {
	var table struct{ mu sync.Mutex }
	write := own(t, Declaration{Pointer: &table, Copy: Deep})
	begin(t)
	for i, node := range []int{0, 0, 1} { // a restart frees the lock
		Restart(node)
		write.Crosses()
		if !table.mu.TryLock() {
			t.Fatalf("start %d finds the lock taken", i)
		}
		NoteHeldLocks()
		if list := Unaccepted(); len(list) != node {
			t.Errorf("start %d has the crossings %v", i, list)
		}
	}
}
