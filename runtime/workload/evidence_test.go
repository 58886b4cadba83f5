//go:build go1.27

package workload

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The values of a failure are among those that its text has.
func TestEvidence(t *testing.T) {
	for _, c := range []struct {
		workload, bug, check string
		fate                 wire.Fate
	}{
		{"set", "loses", checkFresh, wire.Lost},
		{"set", "applies twice", checkOnce, wire.Duplicated},
		{"set", "rejects but applies", checkWritten, wire.Unexpected},
		{"shrinking set", "keeps", checkFresh, wire.Unexpected},
		{"eventual list", "c stays behind", checkDurable, wire.Lost},
		{"queue", "loses", checkDelivered, wire.Lost},
		{"pop", "redelivers", checkOnce, wire.Duplicated},
		{"convergence", "c stays behind", checkConverged, wire.Lost},
		{"register", "loses", checkLinear, wire.Lost},
		{"register", "stale", checkLinear, wire.Lost},
		{"register", "rejects but applies", checkLinear, wire.Unexpected},
	} {
		failures, named := 0, 0
		for seed := range int64(6) {
			f, kind := newFake(t, seed, c.bug), strings.TrimPrefix(c.workload, "eventual ")
			workloads[kind](f, patient, kind != c.workload).Attach(f)
			if !strings.HasPrefix(f.run(40), c.check) {
				continue
			}
			failures++
			for _, v := range f.values {
				if v.Fate == c.fate && strings.Contains(v.Write, v.Text) && regexp.MustCompile(`\b`+v.Text+`\b`).MatchString(f.failure) {
					named++
					break
				}
			}
		}
		if failures == 0 || named < failures {
			t.Errorf("%s that %s: %d of %d failures name a value as %s", c.workload, c.bug, named, failures, c.fate)
		}
	}
}

// valuesOf returns those of the arguments of Violated.
func valuesOf(args []any) (values []wire.Value) {
	for _, arg := range args {
		var e player.Evidence
		if err, ok := arg.(error); ok && errors.As(err, &e) {
			values = append(values, e.Values()...)
		}
	}
	return values
}
