package shrinker

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

func TestADelayThatOutlastsAPartitionBecomesAHeal(t *testing.T) {
	const head = "ijongo scenario 3 for nodes\nseed 0\n\npartition a from b\ndo write on a\n"
	s := parse(head + "when lock in wal.Write: do write on it\nwhen lock in wal.LastIndex: delay it by 1ms\n")
	got := ordered.Map(healedInstead(s, 3, []string{"a", "b"}), func(c *scenario.Scenario) string { return string(c.Format()) })
	if want := []string{head + "heal\ndo write on a\n", head + "heal\ndo write on b\n"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := healedInstead(edit.Deleted(s, 0), 2, []string{"a"}); got != nil {
		t.Errorf("without a partition there are %d candidates", len(got))
	}
}
