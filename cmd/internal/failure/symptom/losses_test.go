package symptom

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestLosses(t *testing.T) {
	disk := func(second time.Duration, machine string, names ...string) (records []wire.Record) {
		for _, name := range names {
			records = append(records, wire.Record{At: second * time.Second, Kind: wire.Disk, Machine: machine, Name: name, Text: name})
		}
		return records
	}
	for _, c := range []struct {
		name     string
		timeline []wire.Record
		want     string
	}{
		{"no power cut", append(disk(1, "a", "rare"), wire.Record{Kind: wire.Said, Name: "lost"}), ""},
		{"nothing is lost", disk(1, "a", "rare", "last"), "1.000000 a| last"},
		{
			"two machines at once",
			slices.Concat(disk(1, "a", "last"), disk(1, "b", "last"), disk(1, "a", "lost"), disk(1, "b", "torn")),
			"1.000000 a| last\n1.000000 a| lost\n1.000000 b| last\n1.000000 b| torn",
		},
		{
			"the last ones that lose something",
			slices.Concat(disk(1, "a", "lost"), disk(2, "a", "torn"), disk(3, "b", "last", "lost", "lost", "lost", "lost"), disk(4, "a", "last")),
			"2.000000 a| torn\n3.000000 b| last\n" + strings.Repeat("3.000000 b| lost\n", 3) + "and 3",
		},
	} {
		var lines []string
		shown, left := Losses(c.timeline)
		for _, r := range shown {
			lines = append(lines, r.String())
		}
		if left > 0 {
			lines = append(lines, fmt.Sprint("and ", left))
		}
		if got := strings.Join(lines, "\n"); got != c.want {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
}
