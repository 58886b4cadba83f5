package main

import (
	"strings"
	"testing"
)

func TestReport(t *testing.T) {
	t.Chdir("../../..")
	const theirs = `{"code":"U1000","location":{"file":"/go/src/runtime/proc.go","line":1,"column":2},"message":"theirs"}`
	const ours = `{"code":"U1000","location":{"file":"/go/src/runtime/sim.go","line":3,"column":4},"message":"ours"}`
	var out strings.Builder
	if err := report(&out, strings.NewReader(theirs), "/go"); err != nil || out.Len() > 0 {
		t.Errorf("a finding in Go's own code: %v, %s", err, &out)
	}
	if err := report(&out, strings.NewReader(theirs+ours), "/go"); err == nil || out.String() != "internal/simulator/_std/runtime/sim.go:3:4: ours (U1000)\n" {
		t.Errorf("a finding in ours: %v, %s", err, &out)
	}
}
