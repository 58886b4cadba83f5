//go:build go1.27

package timeline

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestShorten has one fault in the middle of the time of the faults, and a recovery.
func TestShorten(t *testing.T) {
	for _, c := range []struct {
		name             string
		faults, recovery int
		want             string // the stretches of lines that are kept
	}{
		{"short", 100, 100, "0-49 fault 50-99 over 100-199"},
		{"long recovery", 5000, 30000, "0-2499 fault 2500-4999 over 5000-7999 (25000) 33000-34999"},
		{"long faults", 30000, 2000, "0-1999 (11000) 13000-14999 fault 15000-16999 (11000) 28000-29999 over 30000-31999"},
		{"both", 30000, 30000, "0-1499 (12000) 13500-14999 fault 15000-16499 (12000) 28500-29999 over 30000-31999 (26000) 58000-59999"},
	} {
		var records []wire.Record
		for i := 0; i < c.faults+c.recovery; i++ {
			switch i {
			case c.faults / 2:
				records = append(records, wire.Record{Kind: wire.Injected})
			case c.faults:
				records = append(records, wire.Record{Kind: wire.Lifecycle, Text: control.FaultsOver})
			}
			records = append(records, wire.Record{Kind: wire.Printed, Step: i})
		}
		if got := outline(Shorten(records)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

func outline(records []wire.Record) string {
	var parts []string
	first := 0
	for i, r := range records {
		switch {
		case r.Kind == wire.Remark:
			parts, first = append(parts, strings.Fields(r.Text)[0]+")"), i+1
		case r.Kind != wire.Printed:
			parts, first = append(parts, map[wire.RecordKind]string{wire.Injected: "fault", wire.Lifecycle: "over"}[r.Kind]), i+1
		case i+1 == len(records) || records[i+1].Kind != wire.Printed:
			parts = append(parts, fmt.Sprint(records[first].Step, "-", r.Step))
		}
	}
	return strings.Join(parts, " ")
}
