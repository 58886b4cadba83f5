package flake

import "testing"

func TestNamesNeedNotBeASCII(t *testing.T) {
	for name, want := range map[string]bool{"TestÜbung": true, "Test試験_2": true, "FuzzGröße": true, "BenchmarkÜ": false, "Testing:": false} {
		if got := isTest.MatchString(name); got != want {
			t.Errorf("%s is a test: %v, want %v", name, got, want)
		}
	}
}
