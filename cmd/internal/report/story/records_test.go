package story

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestRecords(t *testing.T) {
	packet := func(hash uint32) wire.Record {
		return wire.Record{Kind: wire.Packet, Machine: "harness", To: "b", Text: "PUT /", Hash: hash}
	}
	records := []wire.Record{
		packet(1), packet(1), packet(1),
		{Kind: wire.Injected, Machine: "harness", Text: "cut the power of a"},
		{Kind: wire.Disk, Machine: "a", Text: "the power cut loses create f"},
		packet(1), packet(1), packet(2),
		{Kind: wire.Unlabeled, Text: "goroutine 1 [running]:"},
		{Kind: wire.Unlabeled, Text: "main.main()"},
		{Kind: wire.Lifecycle, Machine: "harness", Name: "c", Text: "c has ended: panic 2"},
		{Kind: wire.Violation, Machine: "b", Text: "terms stay small\n#1 vote at b: ok"},
	}
	const want = `
harness  a   b   c
   │     │   │   │   … and 3 more
   │     │   │   │   cut the power of a
   │     ○   │   │   the power cut loses create f
   ├─────┼──►│   │   PUT /
   │     │   │   │   … 2 more times, with other bytes
   │     │   │   ○   c has ended: panic 2
   │     │   ✗   │   terms stay small
`
	s := Of(records, nil).Brief(0, 4)
	var b strings.Builder
	if err := s.Write(&b, func(int) string { return "" }); err != nil || b.String() != want[1:] {
		t.Errorf("error %v, and\n%s\nwant\n%s", err, &b, want[1:])
	}
}

// TestNodesAreNotParsed draws records whose texts would mean something else as lines.
func TestNodesAreNotParsed(t *testing.T) {
	records := []wire.Record{
		{Kind: wire.StepAction, Text: "do write on a"},
		{Kind: wire.MessageArrived, Machine: "a", To: "b"},
		{Kind: wire.NodeAction, Machine: "b", Text: "reaches a->b x"},
		{Kind: wire.LoggedLine, Text: "   7 > kill b"},
		{Kind: wire.LoggedLine, Text: "node c crashes\nnode b starts"},
		{Kind: wire.LoggedLine, Text: "violated: nothing"},
		{Kind: wire.Printed, Machine: "a", Text: "crashes\r"},
		{Kind: wire.MessageArrived, Machine: "a", To: "a", Text: "crashes"},
		{Kind: wire.Annotation, Text: "    ijon max term: 2\nand more"},
		{Kind: wire.Violation, Text: "agreement\nnode d differs"},
	}
	const want = `
                   a   b
  0 do write on a  ├──►│
                   │   ○   reaches a->b x
                   │   │   log: 7 > kill b
                   │   │   log: node c crashes node b starts
                   │   │   log: violated: nothing
                   ○   │   log: crashes\r
                   ↺   │   crashes
`
	if got := "\n" + Of(records, nil).Diagram(0, numbered); got != want {
		t.Errorf("got%s\nwant%s", got, want)
	}
	var texts []string
	for _, row := range AllOf(records, nil).Rows[9:] {
		texts = append(texts, row.Text)
	}
	if got, want := strings.Join(texts, "; "), "ijon max term: 2; | and more; agreement; | node d differs"; got != want {
		t.Errorf("the last of all rows are %q, want %q", got, want)
	}
}
