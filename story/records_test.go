package story

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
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
