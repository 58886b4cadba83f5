package main

import (
	"strings"

	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/rewrite"
)

// describeStandIns says what steers a search in place of annotations.
func describeStandIns(in *rewrite.StandIns) string {
	var parts []string
	if in.Functions > 0 {
		parts = append(parts, "the rarest of "+plural.Of(in.Functions, "function"))
	}
	if len(in.Suggested) > 0 {
		parts = append(parts, first(in.Suggested, 4)+" from ijongo suggest")
	}
	return "in place of annotations: " + strings.Join(parts, ", and ")
}
