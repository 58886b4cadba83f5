package lab

// Edge returns the last index that fails, going from the failing index first towards end, which is not
// included. The result is next to one that passes, unless found is false: then it is the last of all. The
// distances grow quickly, since most windows are short or have no end.
func Edge(first, end int, fails func(int) bool) (last int, found bool) {
	sign := 1
	if end < first {
		sign = -1
	}
	good, bad := 0, (end-first)*sign // distances that fail and that pass
	for distance := 1; !found && good < bad-1; distance *= min(2*distance, 8) {
		distance = min(distance, bad-1)
		if fails(first + sign*distance) {
			good = distance
		} else {
			bad, found = distance, true
		}
	}
	for good < bad-1 {
		if middle := (good + bad) / 2; fails(first + sign*middle) {
			good = middle
		} else {
			bad = middle
		}
	}
	return first + sign*good, found
}
