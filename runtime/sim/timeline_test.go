//go:build go1.27

package sim

import (
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A scripted harness plays step i for an event of kind i.
type scripted []step

type step struct {
	kind string
	play func()
}

func (scripted) Begin([]byte)       {}
func (scripted) Settle() *Violation { return nil }

func (s scripted) Play(e Event) *Violation {
	s[e.Kind].play()
	return nil
}

// narrated plays each step once, and returns the lines below those of the events.
func (s scripted) narrated() string {
	f := &Format{Nodes: func([]byte) int { return 3 }}
	data := f.Header(1)
	for i, step := range s {
		f.Kinds = append(f.Kinds, ijon.Kind{Name: step.kind})
		if step.kind == "crash" {
			f.Kinds[i].Fields = []ijon.Field{ijon.FieldNode}
		}
		data = f.Append(data, Event{Kind: i, A: 5})
	}
	timeline := narrate.Start()
	defer narrate.Stop()
	NewPlayer(f, s).Play(data)
	var lines []string
	for _, line := range timeline.Lines() {
		if !strings.HasSuffix(line, " 05 00 00") && !strings.HasSuffix(line, " quiet phase") {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return strings.Join(lines, "; ")
}

func TestEventsSayWhatTheyDid(t *testing.T) {
	var w Network
	tick := func(node int) step { return step{"tick", func() { ijon.Node(node) }} }
	take := func(kind string, to, node int, lines ...string) step {
		return step{kind, func() {
			w.Send(0, to, "m")
			w.Take(to)
			ijon.Node(node)
			for _, line := range lines {
				ijon.Logf("%s", line)
			}
		}}
	}
	for _, c := range []struct {
		name  string
		steps scripted
		want  string
	}{
		{"no log", scripted{tick(0), take("deliver", 1, 1), take("lose", 2, 2), take("close", 2, 2), {"crash", func() {}}},
			"node 0 tick; 0->1 m; lost 0->2 m; 0->2 m; node 2 crash"},
		{"nodes count from 1", scripted{tick(1), take("deliver", 1, 2)},
			"node 1 tick; 1->2 m"},
		{"only a tick counts from 1", scripted{tick(3), take("lose", 1, 2)}, "node 3 tick; lost 1->2 m"},
		{"a default node loses", scripted{take("lose", 1, 0)}, "lost 0->1 m"},
		{"another node loses", scripted{take("lose", 1, 2)}, "lost 0->1 m"},
		{"the sender delivers", scripted{take("deliver", 1, 0)}, "0->1 m"},
		{"another node delivers", scripted{tick(0), take("deliver", 1, 2)}, "node 0 tick; 0->1 m"},
		{"the log has the sender", scripted{take("deliver", 1, 1, "node 0: sent")}, "0->1 m; node 0: sent"},
		{"the log has arrows", scripted{tick(0), take("drop", 2, 2), take("deliver", 1, 1, "1->2 mine"), take("deliver", 2, 2)},
			"node 1 tick; lost 1->3 m; 1->2 mine; dequeued 1->3 m"},
		{"the log has one state", scripted{take("deliver", 1, 1, "node 2: up")},
			"1->2 m; node 2: up"},
		{"the log has all states", scripted{tick(0), take("deliver", 1, 1, "node 1: up", "node 3: up")},
			"node 1 tick; 1->2 m; node 1: up; node 3: up"},
		{"the log has names", scripted{take("deliver", 1, 1, "a->b mine"), take("drop", 1, 1), take("drop", 2, 2)},
			"a->b mine; lost a->b m; lost a->#2 m"},
		{"faults", scripted{
			{"heal", w.Heal},
			{"duplicate", func() { w.Send(0, 1, "m"); w.Duplicate(1, func(m any) any { return m }) }},
			{"reorder", func() { w.Reorder(1, 1) }},
			{"partition", func() { w.Partition(1, ^uint32(1)); w.Partition(^uint32(1), 1) }},
			{"send", func() { w.Send(0, 2, "n") }},
			{"heal", w.Heal},
			{"clear", w.Clear},
			{"partition", func() { w.Partition(1, 2); ijon.Logf("my cut") }},
		}, "duplicated 0->1 m; postponed 0->1 m; cut between [0] and [1 2]; lost 0->2 n; all links heal; all messages in flight are lost; my cut"},
	} {
		w.Reset(3)
		if got := c.steps.narrated(); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

type drawing struct{}

func (drawing) String() string {
	probe.Rand()
	return "drawing"
}

func TestDescribingLeavesRandomNumbers(t *testing.T) {
	next := func(msg any) uint64 {
		var w Network
		w.Reset(2)
		scripted{{"deliver", func() { w.Send(0, 1, msg); w.Take(1) }}}.narrated()
		return probe.Rand()
	}
	if next(drawing{}) != next("plain") {
		t.Error("the String method of a message has changed the random numbers of the run")
	}
}
