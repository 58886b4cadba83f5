package progress

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestProgressLineOfACluster(t *testing.T) {
	p := Progress{Runs: 30, Steering: &wire.Steering{States: 9, Struck: 7, Strikes: 27}, Best: []Best{{"max", "load", "0.3333333333333333"}, {"max", "index", "123456789"}}}
	if got, want := p.String(), ", injected: 7/9 states, max load: 0.333333, max index: 123456789, failures: 0"; !strings.HasSuffix(got, want) {
		t.Errorf("%q does not end in %q", got, want)
	}
}

func TestProgressLineCountsRunsThatWait(t *testing.T) {
	p := Progress{Runs: 2000, Failures: 2, Unexamined: 140}
	if got, want := p.String(), ", failing runs not examined: 140, failures: 2"; !strings.HasSuffix(got, want) {
		t.Errorf("%q does not end in %q", got, want)
	}
}
