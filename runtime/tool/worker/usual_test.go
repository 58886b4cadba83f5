//go:build go1.27

package worker

import "testing"

func TestAnEarlyLivelockDoesNotBecomeUsual(t *testing.T) {
	var u usualWork
	u.add(1_000_000)
	for i := 1; i < usualRuns; i++ {
		if u.mean != 0 {
			t.Fatalf("%v is usual after %d runs", u.mean, i)
		}
		u.add(100)
	}
	if u.mean < 100 || u.mean > 200 {
		t.Errorf("%v is usual, want about 100", u.mean)
	}
}

func TestWhatIsAlwaysCostlyBecomesUsual(t *testing.T) {
	var u usualWork
	for range usualRuns {
		u.add(1)
	}
	if times := u.add(100); times != 100 {
		t.Errorf("the first is worth %v usual runs, want 100", times)
	}
	for range usualRuns {
		u.add(100)
	}
	if times := u.add(100); times != 1 {
		t.Errorf("a later one is worth %v", times)
	}
}
