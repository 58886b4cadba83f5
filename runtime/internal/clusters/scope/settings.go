//go:build go1.27

package scope

import "github.com/ijongo/ijongo/runtime/tool/scenario"

// A Setting is a choice that the harness function has asked for.
type Setting struct {
	Name   string
	Values []string
	Value  string // in this cluster
	Manual bool   // only users choose it
}

// Chosen returns all settings with their values, as a scenario records them.
func (c *Spec) Chosen() (all scenario.Choices) {
	for _, s := range c.Settings {
		all = append(all, scenario.Choice{Name: s.Name, Value: s.Value})
	}
	return all
}

// SettingsIn returns the function that chooses the settings that a scenario has.
func SettingsIn(set scenario.Choices) func(Setting) string {
	return func(s Setting) string {
		if value, ok := set.Lookup(s.Name); ok {
			return value
		}
		return s.Values[0]
	}
}
