package story

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestWrite reads timelines and draws them.
func TestWrite(t *testing.T) {
	for _, c := range []struct{ name, timeline, want string }{
		{"schedule", `
   0 tick 02 00 00
       3| became leader at term 2
       node 3: Leader of term 2, log 2 to 2
    ijon max term: 2
   1 deliver 06 00 00
       3->1 MsgApp Term:2
       node 1: Follower of term 2, leader 3
       node 1: Follower of term 2, leader 3
   2 drop 07 00 00
       lost 3->2 MsgApp Term:2
       cut from [1] to [2]
   3 quiet phase
       node 1 asks for a read
       node 1: Follower of term 3, leader 3
violated: stale read
`, `
   1   2   3
 0 │   │   ●   Leader of term 2, log 2 to 2
 1 │◄──┼───┤   MsgApp Term:2
   ●   │   │   Follower of term 2, leader 3
 2 │   │x──┤   MsgApp Term:2
   │   │   │   cut from [1] to [2]
 3 ○   │   │   asks for a read
   ●   │   │   Follower of term 3
   │   │   │   stale read
`},
		{"cluster", `
0.000542 harness->b| GET /x HTTP/1.1
0.001000 harness| step 0: disk of a fails, for 4.2ms
0.001100 b->a| 12 bytes
0.001200 a| cannot write
0.001300 harness| violated: reads never go back: read 0 after 1
0.016318 end of run 4f471abaffeed621
`, `
   harness  a   b
      ├─────┼──►│   GET /x HTTP/1.1
 0    │     │   │   disk of a fails, for 4.2ms
      │     │◄──┤   12 bytes
      │     ○   │   log: cannot write
      │     │   │   reads never go back: read 0 after 1
`},
		{"annotations alone", `
    ijon max term: 2
violated: too old
`, `
   ijon max term: 2
   too old
`},
	} {
		t.Run(c.name, func(t *testing.T) {
			var b strings.Builder
			err := ofText(lines(c.timeline)).Write(&b, func(event int) string {
				if event < 0 {
					return "   "
				}
				return fmt.Sprintf(" %d ", event)
			})
			if got := b.String(); err != nil || got != c.want[1:] {
				t.Errorf("error %v, and\n%s\nwant\n%s", err, got, c.want[1:])
			}
		})
	}
}

// TestBrief leaves out what is neither new, nor soon after an event, nor near the end.
func TestBrief(t *testing.T) {
	s := ofText(lines(`
0.100000 a| starts
0.200000 a| serves 1
0.300000 a| serves 2
0.400000 a| serves 3
0.500000 harness| step 0: kill a
0.600000 a| starts
0.700000 a| serves 4
0.800000 a| cannot serve
0.900000 a| serves 5
`))
	var got []string
	for _, row := range s.Brief(2, 1).Rows {
		got = append(got, row.Text)
	}
	want := "log: starts; log: serves 1; … and 2 more; kill a; log: starts; … and 1 more; log: cannot serve; log: serves 5"
	if strings.Join(got, "; ") != want {
		t.Errorf("%q, want %s", got, want)
	}
}

// TestBriefFolds shows once what comes again and again.
func TestBriefFolds(t *testing.T) {
	timeline := []string{"0.1 harness| begins"}
	for range 5 {
		timeline = append(timeline, "0.200000 harness->a| GET /", "0.300000 a->harness| 404")
	}
	var got []string
	for _, row := range ofText(append(timeline, "0.400000 harness| gives up")).Brief(10, 10).Rows {
		got = append(got, row.Text)
	}
	if want := "0.1 harness| begins; GET /; 404; … the same 4 more times; gives up"; strings.Join(got, "; ") != want {
		t.Errorf("%q, want %s", got, want)
	}
	rows := ofText(append(timeline, "0.400000 harness| gives up")).Brief(1, 1).Rows
	if text := rows[len(rows)-2].Text; text != "… and 10 more" {
		t.Errorf("%q, want that 10 are left out", text)
	}
}

// ofText returns the story of a timeline, which is shorter to write as text than as records.
func ofText(timeline []string) *Story { return Of(migrate.Timeline(timeline), timeline) }

func lines(text string) []string { return strings.Split(strings.Trim(text, "\n"), "\n") }

// The further lines of a row are drawn with it or not at all, and are never messages.
func TestContinued(t *testing.T) {
	s := ofText([]string{"1->2 a", wire.Continued + "2->3 b", "    ijon set s: c", wire.Continued + "d"})
	if len(s.Machines) != 2 || len(s.Rows) != 2 || s.Rows[1].Kind != Note || s.Rows[1].Text != "| 2->3 b" {
		t.Errorf("got %+v", s)
	}
}

func TestAllOf(t *testing.T) {
	got := AllOf(nil, []string{"node 1: Follower, term 1", "  0 deliver 1f 03 00", "    ijon max lag: 7", "    1| voted", "    node 1: Leader, term 1"}).Rows
	want := []Row{
		{Event: -1, Kind: Belief, Text: "Follower, term 1"},
		{Kind: Begin, Machine: -1, Text: "0 deliver 1f 03 00"},
		{Kind: Annotation, Machine: -1, Text: "ijon max lag: 7"},
		{Kind: Log, Text: "voted"},
		{Kind: Belief, Text: "Leader, term 1"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// A timeline that an earlier release has stored calls its steps events.
func TestStepsAreReadByEitherName(t *testing.T) {
	printed := wire.Record{Kind: wire.Injected, Machine: "harness", Step: 4, Text: "kill a"}.String()
	if want := "0.000000 harness| step 4: kill a"; printed != want {
		t.Errorf("the record prints as %q, want %q", printed, want)
	}
	want := Row{Event: 4, Kind: Note, Machine: -1, Text: "kill a"}
	for _, line := range []string{printed, "0.000000 harness| event 4: kill a"} {
		timeline := []string{line}
		for name, s := range map[string]*Story{"ofText": ofText(timeline), "AllOf": AllOf(migrate.Timeline(timeline), nil)} {
			if len(s.Rows) != 1 || s.Rows[0] != want {
				t.Errorf("%s of %q has the rows %+v, want %+v", name, line, s.Rows, want)
			}
		}
	}
}
