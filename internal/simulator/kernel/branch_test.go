//go:build linux

package kernel

import (
	"testing"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

func TestRenumber(t *testing.T) {
	const device, other = 1, 2
	var l inodes
	want := map[identity]*inode{}
	for before, after := range map[identity]identity{
		{device, 5}: {device, 9}, {device, 7}: {device, 5}, // a copy may get the number of another original
		{device, 6}: {device, 6}, {other, 5}: {other, 5},
	} {
		want[after] = &inode{id: before}
		l.put(before, want[after])
	}
	l.renumber(device, []abi.Copy{{Of: 5, Inode: 9}, {Of: 7, Inode: 5}})
	for id, i := range want {
		if at, ok := l.search(id); !ok || l[at].inode != i || i.id != id {
			t.Errorf("%v is not found, or says that it is %v", id, i.id)
		}
	}
	if n := testing.AllocsPerRun(1, func() { l.renumber(device, nil) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestTwin(t *testing.T) {
	shared := &file{refs: 2}
	f := &files{open: map[int]*file{3: {refs: 1}, 4: shared, 5: shared}}
	earlier := []abi.Handle{{Kind: abi.HandleDescriptor, FD: 3}, {Kind: abi.HandleDescriptor, FD: 4}}
	if got := [3]int32{f.twin(4, earlier[:1]), f.twin(5, earlier), f.twin(6, earlier)}; got != [3]int32{-1, 4, -1} {
		t.Errorf("the twins of 4, 5 and 6 are %v", got)
	}
}
