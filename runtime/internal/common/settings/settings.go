//go:build go1.27

// Package settings reads the values that the flag -set gives to the settings of a harness.
package settings

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Parse reads lines of NAME=VALUE, as the command writes them to the variable wire.EnvSet.
func Parse(text string) (all scenario.Choices) {
	for line := range strings.SplitSeq(text, "\n") {
		if name, value, ok := strings.Cut(line, "="); ok && name != "" {
			all = append(all, scenario.Choice{Name: name, Value: value})
		}
	}
	return all
}
