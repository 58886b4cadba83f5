package figure

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// flaws are what makes a comparison unfair, with the warning for each.
var flaws = []struct {
	in      func(runner.Records) bool
	warning string
}{
	{
		differIn(func(r *runner.Record) string { return r.Commit + " " + r.Machine }),
		"these times are of several commits or machines, and were not measured side by side. The same work\n" +
			"can take twice the CPU time on another machine, or on a busier one.",
	},
	{differIn(limitOf), "the campaigns have different limits, so their totals cannot be compared."},
	{
		func(all runner.Records) bool {
			return slices.ContainsFunc(all, func(r runner.Record) bool { return r.Shortened })
		},
		"some campaigns ran for longer than -cpu. Their later finds do not count, but their later runs do.",
	},
	{repeatsACampaign, "the base and an arm are the same campaigns, since neither the build nor the seeds have changed."},
}

// warnings returns a paragraph for each flaw that the columns have.
func (r *report) warnings() (paragraphs []string) {
	var all runner.Records
	for _, c := range r.columns {
		all = append(all, c.Records...)
	}
	for _, flaw := range flaws {
		if flaw.in(all) {
			paragraphs = append(paragraphs, "Warning: "+flaw.warning+"\n")
		}
	}
	return paragraphs
}

// differIn returns a function that reports whether records have several values of a field.
func differIn(field func(*runner.Record) string) func(runner.Records) bool {
	return func(all runner.Records) bool {
		return slices.ContainsFunc(all, func(r runner.Record) bool { return field(&r) != field(&all[0]) })
	}
}

func repeatsACampaign(all runner.Records) bool {
	campaign := func(r runner.Record) string { return fmt.Sprint(r.Subject, " ", r.Arm, " ", r.Setup, " ", r.Seed) }
	return len(ordered.Groups(all, campaign)) < len(all)
}
