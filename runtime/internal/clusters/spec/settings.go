//go:build go1.27

package spec

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Variants are the clusters that one harness function describes, with different settings.
type Variants struct {
	// Describe calls the function. Settings without a choice have their first value.
	Describe func(scenario.Choices) (*Spec, error)
	// Fixed are the settings that the user has given. No search draws those.
	Fixed scenario.Choices

	known map[string]*Spec // by the text of their choices
}

// maxVariants bounds the keys that are kept, two for each variant. The combinations of a few settings
// are many more, and a variant with a large API takes megabytes.
const maxVariants = 64

// With returns the cluster that has some choices.
func (v *Variants) With(chosen scenario.Choices) (*Spec, error) {
	key := chosen.String()
	if s := v.known[key]; s != nil {
		return s, nil
	}
	s, err := v.Describe(chosen)
	if err != nil && len(chosen) > 0 {
		return nil, fmt.Errorf("with %s: %w", key, err)
	} else if err != nil {
		return nil, err
	}
	if v.known == nil || len(v.known) >= maxVariants {
		v.known = map[string]*Spec{}
	}
	s.Variants, v.known[key] = v, s
	v.known[s.Scope().Chosen().String()] = s // as the scenarios of its runs name it
	return s, nil
}

// Draw returns the cluster in which a function has chosen each setting that is not fixed. A choice may make
// the harness declare other settings, so Draw describes the cluster again until it has all chosen values. It
// makes all choices of a round at once, since describing a large API costs a tenth of a run.
func (v *Variants) Draw(choose func(scope.Setting) string) (*Spec, error) {
	drawn := map[string]string{} // by the name and the values of a setting
	valueOf := func(s scope.Setting) string {
		if value, fixed := v.Fixed.Lookup(s.Name); fixed {
			return value
		}
		if s.Manual {
			return s.Value
		}
		key := s.Name + "=" + strings.Join(s.Values, "\x00")
		if _, ok := drawn[key]; !ok {
			drawn[key] = choose(s)
		}
		return drawn[key]
	}
	var chosen scenario.Choices
	for {
		s, err := v.With(chosen)
		if err != nil {
			return nil, err
		}
		settled := true
		chosen = nil
		for _, setting := range s.Settings {
			value := valueOf(setting)
			if !slices.Contains(setting.Values, value) { // the harness would ignore it
				value = setting.Values[0]
			}
			if value != setting.Values[0] {
				chosen = append(chosen, scenario.Choice{Name: setting.Name, Value: value})
			}
			settled = settled && value == setting.Value
		}
		if settled {
			return s, nil
		}
	}
}

// Setting returns the one with a name, or nil.
func (s *Spec) Setting(name string) *scope.Setting {
	for i := range s.Settings {
		if s.Settings[i].Name == name {
			return &s.Settings[i]
		}
	}
	return nil
}

// BriefSettings returns those of a scenario's settings that do not have their first value, in the
// order of their declaration.
func (s *Spec) BriefSettings(set scenario.Choices) (brief scenario.Choices) {
	for _, declared := range s.Settings {
		for _, c := range set {
			if c.Name == declared.Name && c.Value != declared.Values[0] {
				brief = append(brief, c)
			}
		}
	}
	return brief
}
