package folder

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestStoredTimelinesOfNodes opens one failure that was stored as text and as records. Both give the same diagram.
func TestStoredTimelinesOfNodes(t *testing.T) {
	const name = "all-nodes-decide-the-same-e37f94e9"
	asText := mustLoad(t, filepath.Join("../../../../testdata/stored/nodes2/campaigns/FuzzRelay/failures", name))
	asRecords := mustLoad(t, filepath.Join("../../../../testdata/stored/timeline2", name))
	if len(asText.Records) != len(asRecords.Records) || len(asRecords.Damaged) > 0 {
		t.Fatalf("%d and %d records, and the damage %v", len(asText.Records), len(asRecords.Records), asRecords.Damaged)
	}
	var lines []string
	for _, r := range asRecords.Records {
		lines = append(lines, wire.Lines(r.String())...)
	}
	if !slices.Equal(lines, asText.Timeline) {
		t.Errorf("the records stand for the lines\n%q\nwant\n%q", lines, asText.Timeline)
	}
	noMargin := func(int) string { return "" }
	for _, height := range []int{0, 8, 16} {
		got := story.Of(asRecords.Records, nil).Diagram(height, noMargin)
		if want := story.Of(asText.Records, nil).Diagram(height, noMargin); got != want || got == "" {
			t.Errorf("in %d lines the records give\n%s\nand the text gives\n%s", height, got, want)
		}
	}
}
