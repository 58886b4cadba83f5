//go:build go1.27

package refusal

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// Choices says what could be written instead of a wrong name: the nearest one, and the list.
func Choices(wrong, lead string, all []string) string { return Hint(wrong, all) + Listed(lead, all) }

// Hint asks whether a name was meant that is spelled almost like the wrong one, or else contains
// it, as StateLeader does Leader. Of two letters or less, any name is near any other.
func Hint(wrong string, all []string) string {
	if len(wrong) <= 2 {
		return ""
	}
	if near := spell.Hint(wrong, all); near != "" {
		return near
	}
	for _, name := range all {
		if strings.Contains(strings.ToLower(name), strings.ToLower(wrong)) {
			return spell.Hint(name, []string{name})
		}
	}
	return ""
}

// Listed returns the first names of a list, after some words.
func Listed(lead string, all []string) string {
	const most = 12
	switch {
	case len(all) == 0:
		return lead + " none"
	case len(all) > most:
		return lead + " " + strings.Join(all[:most], ", ") + " and more"
	}
	return lead + " " + strings.Join(all, ", ")
}
