package figure

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

func TestWarnings(t *testing.T) {
	base := runner.Record{Subject: "s", Arm: "default", Seed: 1, Setup: "one", Commit: "c", Limit: seconds(20), Spent: seconds(20)}
	for want, change := range map[string]func(*runner.Record){
		"":                   func(*runner.Record) {},
		"several commits":    func(r *runner.Record) { r.Commit = "d" },
		"different limits":   func(r *runner.Record) { r.Limit, r.Spent = seconds(10), seconds(10) },
		"longer than -cpu":   func(r *runner.Record) { r.Limit, r.Spent = seconds(30), seconds(30) },
		"the same campaigns": func(r *runner.Record) { r.Setup = base.Setup },
	} {
		arm := base
		arm.Setup = "two"
		change(&arm)
		r := report{columns: []Column{{Records: runner.Records{base}}, {Records: runner.Records{arm}.Latest(20)}}}
		if got := r.warnings(); len(got) != min(len(want), 1) || !strings.Contains(strings.Join(got, ""), want) {
			t.Errorf("got %q, want only %q", got, want)
		}
	}
}
