package lab

// Edge searches for the end of a range of failing indexes. It starts at first, which is known to fail, and goes up or
// down towards end, which it never tries. It returns a failing index whose successor in that direction passes. If it
// finds no passing index, it returns the index just before end, and found is false.
func Edge(first, end int, fails func(int) bool) (last int, found bool) {
	sign := 1
	if end < first {
		sign = -1
	}
	// The edge lies between these two distances from first.
	failing := 0
	passing := (end - first) * sign

	// Most ranges are short or reach the end, so the distance grows quickly: 1, 2, 8, 64, 512.
	for distance := 1; !found && failing < passing-1; distance *= min(2*distance, 8) {
		distance = min(distance, passing-1)
		if fails(first + sign*distance) {
			failing = distance
		} else {
			passing = distance
			found = true
		}
	}
	// Bisect the gap that is left.
	for failing < passing-1 {
		middle := (failing + passing) / 2
		if fails(first + sign*middle) {
			failing = middle
		} else {
			passing = middle
		}
	}
	return first + sign*failing, found
}
