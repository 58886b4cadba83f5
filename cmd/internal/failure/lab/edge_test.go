package lab

import "testing"

func TestEdge(t *testing.T) {
	const end = 40
	for want := range end {
		last, found := Edge(0, end, func(i int) bool { return i <= want })
		if last != want || found != (want < end-1) {
			t.Errorf("upwards to %d: got %d, %v", want, last, found)
		}
		last, found = Edge(end-1, -1, func(i int) bool { return i >= want })
		if last != want || found != (want > 0) {
			t.Errorf("downwards to %d: got %d, %v", want, last, found)
		}
	}
}
