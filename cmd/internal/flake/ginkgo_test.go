package flake

import (
	"os"
	"testing"
)

// The log is that of a suite of five specs under Ginkgo v2.34.0, with its colors.
func TestGinkgoLog(t *testing.T) {
	log, err := os.ReadFile("testdata/ginkgo.log")
	if err != nil {
		t.Fatal(err)
	}
	const want = "Reader_panics_sometimes: gk_test.go:36: panic: runtime error: index out of range [1] with length 1\n" +
		"Reader_order_differs: gk_test.go:42: Expected <int>: 2 to equal <int>: 1"
	if got := judged(Run{Test: "TestX", Log: string(log)}, 1, nil); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
