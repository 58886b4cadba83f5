package cause

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// stackOf returns the stack with some calls, innermost first. A call is FUNC:LINE, and is in a test file if the name of
// its function begins with "test".
func stackOf(calls string) (stack []wire.Frame) {
	for call := range strings.FieldsSeq(calls) {
		function, line, _ := strings.Cut(call, ":")
		file := function + ".go:"
		if strings.HasPrefix(function, "test") {
			file = function + "_test.go:"
		}
		stack = append(stack, wire.Frame{Func: "kv." + function, Pos: file + line})
	}
	return stack
}

// A calls is a write that one node makes 20 times, and the sync that follows each, or "".
type calls struct{ write, sync string }

func trailOf(all ...calls) *wire.Played {
	p := new(wire.Played)
	add := func(kind, calls string) {
		p.Stacks = append(p.Stacks, stackOf(calls))
		p.Trail = append(p.Trail, wire.Point{Kind: kind, Machine: "a", Name: "wal", Number: len(p.Stacks), Stack: len(p.Stacks)})
	}
	for range 20 {
		for _, c := range all {
			if add("write", c.write); c.sync != "" {
				add("sync", c.sync)
			}
		}
	}
	return p
}

func TestPlaceOfWrite(t *testing.T) {
	for _, c := range []struct {
		name string
		seen []calls // the first write is the lost one
		want string
	}{
		{"nobody syncs", []calls{{"next:1 put:1", ""}, {"next:1 delete:1", ""}}, "kv.next (next.go:1)"},
		{"the harness writes for the library", []calls{{"testStore:1 next:1 put:1 testOp:1", ""}}, "kv.next (next.go:1)"},
		{"all is in the harness", []calls{{"testStore:1 testOp:1", ""}}, "kv.testStore (testStore_test.go:1)"},
		{"an argument decides", []calls{{"write:1 store:1 vote:1 step:1", ""}, {"write:1 store:1 accept:1 step:2", "store:2 accept:1 step:2"}}, "kv.vote (vote.go:1)"},
		{"another caller syncs", []calls{{"add:1 vote:1 step:1", ""}, {"add:1 accept:1 step:2", "accept:2 step:2"}}, "kv.vote (vote.go:1)"},
		{"its own caller syncs", []calls{{"add:1 vote:1 step:1", "flush:1 vote:3 step:1"}}, "kv.vote (vote.go:1)"},
		{"all callers sync now and then", []calls{
			{"next:1 put:1", ""}, {"next:1 put:1", "next:2 put:1"}, {"next:1 delete:1", ""}, {"next:1 delete:1", "next:2 delete:1"},
		}, "kv.next (next.go:1)"},
	} {
		if got := placeOfWrite(stackOf(c.seen[0].write), WritesOf(trailOf(c.seen...))).String(); got != c.want {
			t.Errorf("%s: the place is %s, want %s", c.name, got, c.want)
		}
	}
}

func TestSyncAfterACrashDoesNotCount(t *testing.T) {
	all := WritesOf(&wire.Played{Trail: []wire.Point{
		{Kind: "write", Machine: "a", Name: "wal", Number: 1},
		{Kind: "write", Machine: "b", Name: "wal", Number: 1},
		{Kind: "write", Machine: "b", Name: "meta", Number: 2},
		{Kind: wire.PointKilled, Machine: "a"},
		{Kind: "sync", Machine: "a", Name: "wal", Number: 2},
		{Kind: "sync", Machine: "b", Name: "wal", Number: 3},
	}})
	if len(all) != 3 || all[0].isSynced() || !all[1].isSynced() || all[2].isSynced() {
		t.Errorf("only the second of three writes is synced, but they are %+v", all)
	}
}

func TestCheckOf(t *testing.T) {
	for key, want := range map[string]string{
		wire.StoppedCheck + ", in kv.(*DB).flush":    wire.StoppedCheck,
		wire.ReturnedCheck + ", put":                 wire.ReturnedCheck,
		wire.ProgressCheck + awaySuffix:              wire.ProgressCheck,
		wire.NodeDeadlockCheck + ", in kv.(*DB).Put": wire.NodeDeadlockCheck + ", in kv.(*DB).Put",
	} {
		if got := CheckOf(key); got != want {
			t.Errorf("CheckOf(%q) = %q, want %q", key, got, want)
		}
	}
}
