package fingerprint

import "testing"

func TestMovedLine(t *testing.T) {
	before := []int{1, 2, 2}
	for name, c := range map[string]struct {
		after []int
		want  int // 0 if it is not certain
	}{
		"no edit":        {before, 2},
		"a further line": {[]int{1, 3, 3}, 3},
		"a split line":   {[]int{1, 2, 3}, 0},
		"joined lines":   {[]int{1, 1, 1}, 0},
		"a further call": {[]int{1, 2, 2, 3}, 0},
	} {
		if got, certain := MovedLine(2, before, c.after); got != c.want || certain != (c.want != 0) {
			t.Errorf("%s: got %d and %v, want %d", name, got, certain, c.want)
		}
	}
}
