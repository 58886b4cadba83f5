//go:build go1.27

package cluster

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/constants"
)

func TestRareValuesStayWithinTheRange(t *testing.T) {
	defer func(before []constants.Limit) { constants.Found.Limits = before }(constants.Found.Limits)
	constants.Found.Limits = []constants.Limit{{Label: "maxsize", Value: 5000}, {Label: "maxconns", Value: 64}, {Label: "maxbatch", Value: 100}}
	accepts := func(string) error { return nil }
	for _, c := range []struct {
		arg  Arg
		want string
	}{
		{Between("n", 0, 100), "65 63 99"},
		{Between("batch", 0, 1000), "100 101 99 65 63"},
		{Between("n", 0, 10), ""},
		{OneOf("n", "1", "1000"), ""},
		{Arg{Name: "n", Values: []string{"70", "1"}, Check: accepts}, "64 65 63"},
		{Arg{Name: "n", Values: []string{"1", "1000", "all"}, Check: accepts}, ""},
	} {
		m := &Move{name: "m", args: []Arg{c.arg}}
		if got := strings.Join(m.operation().Args[0].Rare, " "); got != c.want {
			t.Errorf("%s of %v: got %q, want %q", c.arg.Name, c.arg.Values, got, c.want)
		}
	}
}
