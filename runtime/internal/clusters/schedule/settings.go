//go:build go1.26

package schedule

import (
	"encoding/binary"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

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

// plainByte is the highest of the seed.
const plainByte = 7

// SettingsOf returns the function that chooses the settings of an input, by its seed. Each is
// independent of the others, so that a new setting changes no more than it has to. A seed whose
// highest byte is 0, as that of the empty input, chooses the first values.
func SettingsOf(input []byte) func(Setting) string {
	var header [8]byte
	copy(header[:], input)
	seed := binary.LittleEndian.Uint64(header[:])
	return func(s Setting) string {
		if header[plainByte] == 0 {
			return s.Values[0]
		}
		return s.Values[ijon.HashString(seed, s.Name)>>32%uint64(len(s.Values))]
	}
}
