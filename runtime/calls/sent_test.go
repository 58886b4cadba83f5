//go:build go1.27

package calls

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

func TestSentIn(t *testing.T) {
	s := &session{sent: view.Set{`"v0"`: true, `"n1"`: true}}
	for text, want := range map[string]string{
		"v0": `"v0"`, "djA=": `"v0"`, "djA": `"v0"`, "7630": `"v0"`, "n1=v0; trace=17": `"n1" "v0"`, "djA=; trace=17": `"v0"`, "v01": "", "": "",
	} {
		if got := s.sentIn(text); got != want {
			t.Errorf("sentIn(%q) = %s, want %s", text, got, want)
		}
	}
}

func TestSources(t *testing.T) {
	s := &session{latest: map[source]string{{"SetPrice.2", "n0"}: "1"}}
	for value, want := range map[string]int{"1": 1, `"1.00"`: 1, "2": 0, `"one"`: 0} {
		if got := s.Sources("Prices()[n0]", value); len(got) != want {
			t.Errorf("the sources of %s are %q, want %d", value, got, want)
		}
	}
}
