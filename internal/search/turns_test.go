package search

import (
	"testing"
	"time"
)

func TestTimeIsShared(t *testing.T) {
	b := budget(9 * time.Second)
	// The first fails early, and the second takes long to shrink a failure.
	for i, c := range []struct{ share, took time.Duration }{{3 * time.Second, time.Second}, {4 * time.Second, time.Minute}, {4 * time.Second, 0}} {
		share := b.share(3 - i)
		if share != c.share {
			t.Errorf("function %d gets %v, want %v", i+1, share, c.share)
		}
		b.spend(share, c.took)
	}
	if share := budget(1).share(2); share == 0 {
		t.Error("a tiny budget became no limit")
	}
}
