//go:build go1.27

package spec

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/settings"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// store describes a harness whose setting "engine" decides which others it has, and their values.
func store(chosen scenario.Choices) *Spec {
	s := new(Spec)
	choose := func(name string, values ...string) string {
		value, _ := chosen.Lookup(name)
		if !slices.Contains(values, value) {
			value = values[0]
		}
		s.Settings = append(s.Settings, scope.Setting{Name: name, Values: values, Value: value})
		return value
	}
	if choose("engine", "memory", "disk") == "disk" {
		choose("sync", "never", "always")
		choose("size", "10", "2", "30")
	} else {
		choose("size", "1", "2")
	}
	choose("tls", "false", "true")
	choose("auth", "false", "true")
	return s
}

func TestDrawDescribesOnceForEachRoundOfSettings(t *testing.T) {
	for _, c := range []struct {
		fixed, want string
		described   int
	}{
		{"engine=memory", "engine=memory size=2 tls=true auth=true", 2},
		{"", "engine=disk sync=always size=30 tls=true auth=true", 3},
		{"size=1", "engine=disk sync=always size=10 tls=true auth=true", 3},
	} {
		described := 0
		v := Variants{Fixed: settings.Parse(c.fixed), Describe: func(chosen scenario.Choices) (*Spec, error) {
			described++
			return store(chosen), nil
		}}
		s, err := v.Draw(func(s scope.Setting) string { return s.Values[len(s.Values)-1] })
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Scope().Chosen().String(); got != c.want || described != c.described {
			t.Errorf("with %q fixed: %s after %d descriptions, want %s after %d", c.fixed, got, described, c.want, c.described)
		}
	}
}
