package story

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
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

// However little room a diagram has, it shows each stage with the messages that have led to it, and cuts no trigger.
func TestStagesAndTriggersAreWhole(t *testing.T) {
	const trigger = "when unlock in v4.(*handlerNotifier).EnqueueConnectionState on b, 2nd time:"
	stage := "passes stage 2 of 3 of votesTwice: " + strings.Repeat("long ", 30) + "end"
	var records []wire.Record
	arrives := func(text string, after int) (id int) {
		id = len(records) + 1
		records = append(records, wire.Record{Kind: wire.MessageArrived, Machine: "a", To: "b", Text: text, ID: id, After: after})
		return id
	}
	beats := func() {
		for range 20 {
			arrives("Beat 0", 0)
		}
	}
	records = append(records, wire.Record{Kind: wire.StepCue, Text: trigger})
	beats()
	first := arrives("Beat 1", 0)
	beats()
	second := arrives("Beat 2", first)
	records = append(records, wire.Record{Kind: wire.NodeAction, Name: wire.StagePassed, Machine: "b", Text: stage, After: second})
	beats()
	for step := 1; step < 4; step++ {
		records = append(records, wire.Record{Kind: wire.StepCue, Step: step, Text: trigger})
		beats()
	}
	for _, height := range []int{1, 4, 12, 0} {
		drawn := Of(records, nil).Diagram(height, numbered)
		text := strings.Join(strings.Fields(strings.NewReplacer("│", "", "○", "").Replace(drawn)), " ")
		isWhole := strings.Contains(text, "Beat 1") && strings.Contains(text, "Beat 2") && strings.Contains(text, stage)
		if !isWhole || strings.Count(text, trigger) < 4 {
			t.Errorf("in %d lines:\n%s", height, drawn)
		}
	}
}
