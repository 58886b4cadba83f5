package story

import (
	"strings"
	"testing"
)

// TestDiagramOfSteps draws a failure of nodes that was stored as text.
func TestDiagramOfSteps(t *testing.T) {
	beats := strings.Repeat("a->b Beat 1\nb->a Ack 1\n", 50)
	timeline := "node a starts\nnode b starts\n   0 > after 20s:\nb->a Grant\nnode a: leader\n" + beats + `   0 > block a to b
   1 > do write on a
node a decides slot 1: x
node a decides slot 2: y
   2 > recovery without a
` + strings.Repeat("lost a->b Beat 1\n", 50) + `node b decides slot 1: z
violated: all nodes decide the same: no`
	for height, want := range map[int]string{
		16: `
                        a   b
                        │   │   a b: starts
  0 after 20s:          │◄──┤   Grant ⇒ leader
                        │   │   100 messages: Beat ×50, Ack ×50
    block a to b        │   │
  1 do write on a       ○   │   decides slot 1: x
                        ○   │   decides slot 2: y
  2 recovery without a  ├──x│   50 messages: lost Beat ×50
                        │   ○   decides slot 1: z
`,
		4: `
                             a   b
                             │   │   a b: starts
  0 after 20s: block a to b  │   │   101 messages: Grant, Beat ×50, Ack ×50 ⇒ a: leader
  1 do write on a            ○   │   decides slot 2 (and 1 earlier)
  2 recovery without a       │   │   50 messages: lost Beat ×50; b: decides slot 1
`,
	} {
		if got := "\n" + ofText(strings.Split(timeline, "\n")).Diagram(height, numbered); got != want {
			t.Errorf("in %d lines:%s", height, got)
		}
	}
}
