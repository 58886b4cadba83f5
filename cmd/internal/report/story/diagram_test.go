package story

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func numbered(event int) string {
	if event < 0 {
		return "    "
	}
	return fmt.Sprintf("%3d ", event)
}

const election = `
   0 tick 01 00 00
       node 1 tick
       node 1: Candidate, commit 0
   1 flush 00 00 00
       1->2 Vote 1
       2->1 Grant 1
       node 1: Leader, commit 0
   2 deliver 00 00 00
       1->2 Append 1
   3 deliver 00 00 00
       2->1 Ack 1
       node 1: Leader, commit 1
   4 reboot 00 0f 00
violated: event 4: votes: too many
      | and more
`

func TestDiagram(t *testing.T) {
	stall := "   0 lose 00 00 00\nlost 1->2 Append\n   1 quiet phase\n" + strings.Repeat("1->2 Beat 1\n2->1 Ack 1\n", 100)
	for _, c := range []struct {
		name, timeline string
		height         int
		want           string
	}{
		{"whole", election, 0, `
             1   2
  0 tick     ○   │   A=1 ⇒ Candidate, commit 0
  1 flush    ├──►│   Vote 1
             │◄──┤   Grant 1 ⇒ Leader
  2 deliver  ├──►│   Append 1
  3 deliver  │◄──┤   Ack 1 ⇒ commit 1
  4 reboot   │   │   B=15
`},
		{"folds keep the changes of state", election, 4, `
            1   2
  0 tick    ○   │   A=1 ⇒ Candidate, commit 0
  1 flush   │   │   2 messages: Vote, Grant ⇒ 1: Leader
  2 to 3    │   │   deliver ×2 ⇒ 1: commit 1
  4 reboot  │   │   B=15
`},
		{"a stall", stall, 300, `
                 1   2
  0 lose         ├──x│   Append
  1 quiet phase  │   │   200 messages: Beat ×100, Ack ×100
`},
		{"a quiet phase with a rare end", stall + "1->2 Snapshot\n" + wire.Continued + "of index 7", 300, `
                 1   2
  0 lose         ├──x│   Append
  1 quiet phase  │   │   200 messages: Beat ×100, Ack ×100
                 ├──►│   Snapshot of index 7
`},
		{"no room for the rare end", stall + "node 2 answers\n1->2 Beat 1", 2, `
                 1   2
  0 lose         ├──x│   Append
  1 quiet phase  │   │   node 2 answers, after 200 messages: Beat ×100, Ack ×100; then 1 message: Beat
`},
		{"checks that hold", "   0 ask 00 00 00\n    ijon always one: true\n    ijon near one: 1\n    ijon max term: 2", 0, `
  0 ask  ijon max term: 2
`},
		{"no room for lanes", "   0 deliver 00 00 00\n1->" + strings.Repeat("n", 70) + " Vote", 0, `
  0 deliver  1->` + strings.Repeat("n", 70) + ` Vote
`},
	} {
		if got := ofText(lines(c.timeline)).Diagram(c.height, numbered); got != c.want[1:] {
			t.Errorf("%s: got\n%s\nwant%s", c.name, got, c.want)
		}
	}
}

// A label that continues loses nothing, and leaves the lanes whole.
func TestDiagramWraps(t *testing.T) {
	label := strings.Repeat("投票", 100)
	got := lines(ofText([]string{"   0 送る 00 00 00", "1->2 " + label}).Diagram(0, numbered))
	text := strings.TrimPrefix(got[1], "  0 送る  ├──►│   ")
	for _, line := range got[2:] {
		text += strings.TrimPrefix(line, "          │   │     ")
	}
	if len(got) < 5 || text != label {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
}

// Any timeline stays within its height and width. Each event has a line of its own if the height allows that.
func TestDiagramFits(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"word ", "投票", "🗳️", "e\u0301", "\t", "\x1b[2J", "\xff", ", ", "\n" + wire.Continued}
	forms := []string{"%d->%d x", "lost %d->%d x", "node %d: %d", "node %d does %d", "%d| %d", "note %d %d"}
	for range 200 {
		nodes := 1 + r.IntN(40)
		events := 1 + r.IntN(30)
		height := 1 + r.IntN(30)
		var timeline string
		for event := range events {
			timeline += fmt.Sprintf("%4d kind%s 00 00 00\n", event, strings.Repeat("票", r.IntN(15)))
			for range r.IntN(4) {
				timeline += fmt.Sprintf(forms[r.IntN(len(forms))], r.IntN(nodes), r.IntN(nodes))
				timeline += strings.Repeat(pieces[r.IntN(len(pieces))], r.IntN(80)) + "\n"
			}
		}
		got := ofText(lines(timeline)).Diagram(height, numbered)
		if len(lines(got)) > height+1 {
			t.Fatalf("more than %d lines:\n%s", height, got)
		}
		for _, line := range lines(got) {
			if ansi.StringWidth(line) > diagramWidth || strings.ContainsAny(line, "\t\x1b") {
				t.Fatalf("this line leaves its columns: %q", line)
			}
		}
		for event := range events {
			if events <= height && !strings.Contains(got, numbered(event)+"kind") {
				t.Fatalf("event %d is not named:\n%s", event, got)
			}
		}
	}
}
