package main

import "testing"

func TestCostRow(t *testing.T) {
	before, now := expense{CPU: 400, System: 100, Turns: 10, Faults: 8, Switches: 5}, expense{CPU: 200, System: 25, Turns: 8, Faults: 6, Switches: 5}
	slower := now
	slower.CPU, slower.Failed = 440, 1
	const want = "8 | 1 against 0 | 80 against 100 | 0.80 [0.50, 1.10] | 0.80 without interval | 1.00 [0.62, 1.38] | 0.25 | 0.75 | 1.00"
	if got := costRow([][2]expense{{before, now}, {before, slower}}); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
