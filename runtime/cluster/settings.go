//go:build go1.27

package cluster

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/settings"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Choose declares a setting, and returns its value in this run. Use it to test several
// configurations with one harness:
//
//	compression := c.Choose("compression", "none", "s2")
//
// The search picks a value for each new cluster, and the scenario records it as "set compression =
// s2". Put the simplest value first, because shrinking a failure tries the first value. "ijongo
// fuzz -set compression=s2" searches with only that value.
//
// Call Choose in the function that you pass to [Fuzz]. Anything but OneProcess may depend on the
// result: a flag, a line of configuration, the number of machines or clients, or further settings.
func (c *Cluster) Choose(name string, values ...string) string {
	return c.choose(scope.Setting{Name: name, Values: values})
}

// ChooseInt is [Cluster.Choose] for numbers.
func (c *Cluster) ChooseInt(name string, values ...int) int {
	texts := make([]string, len(values))
	for i, n := range values {
		texts[i] = strconv.Itoa(n)
	}
	n, _ := strconv.Atoi(c.Choose(name, texts...)) // without values the harness is refused
	return n
}

// ChooseBool is [Cluster.Choose] between false and true.
func (c *Cluster) ChooseBool(name string) bool { return c.Choose(name, "false", "true") == "true" }

// Option is like [Cluster.Choose], but the search never varies the setting. It has its first value
// unless -set or a scenario says otherwise. Use it for a variant that is not meant to pass, such as
// a server without fsync.
func (c *Cluster) Option(name string, values ...string) string {
	return c.choose(scope.Setting{Name: name, Values: values, Manual: true})
}

func (c *Cluster) choose(s scope.Setting) string {
	switch known := c.spec.Setting(s.Name); {
	case known != nil && slices.Equal(known.Values, s.Values):
		return known.Value
	case known != nil:
		c.refuse(fmt.Errorf("setting %q is declared twice, with other values (give each its own name)", s.Name))
		return known.Value
	case s.Name == "" || strings.ContainsAny(s.Name, "=\n") || len(s.Values) == 0:
		c.refuse(fmt.Errorf("setting %q with %d values (give it a name without =, and one value at least)", s.Name, len(s.Values)))
		return ""
	case c.described:
		misused(fmt.Errorf("setting %q is declared during a run (call Choose in the function for Fuzz, outside of machines and clients)", s.Name))
	}
	s.Value = s.Values[0]
	if value, ok := c.chosen().Lookup(s.Name); ok && slices.Contains(s.Values, value) {
		s.Value = value
	}
	c.spec.Settings = append(c.spec.Settings, s)
	return s.Value
}

// refuse keeps the first mistake of the harness function.
func (c *Cluster) refuse(err error) {
	if c.described {
		misused(err)
	}
	c.mistake = cmp.Or(c.mistake, err)
}

// variantsOf returns the clusters of a harness function, and checks the one that each single value makes.
func variantsOf(describe func(*Cluster), first *Cluster) (*spec.Variants, error) {
	v := &spec.Variants{Fixed: settings.Parse(os.Getenv(wire.EnvSet))}
	v.Describe = func(chosen scenario.Choices) (*spec.Spec, error) {
		if len(chosen) == 0 {
			return &first.spec, nil
		}
		c, err := newCluster(describe, func() scenario.Choices { return chosen })
		if err == nil && c.OneProcess != first.OneProcess {
			err = fmt.Errorf("OneProcess is %v (it cannot depend on a setting: write two fuzz functions)", c.OneProcess)
		}
		return &c.spec, err
	}
	if _, mistake := compiled.Variant(v, v.Fixed); mistake != nil {
		return nil, fmt.Errorf("-set: %s", mistake.Msg)
	}
	var longest scenario.Choices
	for _, s := range first.spec.Settings {
		choice := scenario.Choice{Name: s.Name}
		for _, value := range s.Values[1:] {
			if _, err := v.With(scenario.Choices{{Name: s.Name, Value: value}}); err != nil {
				return nil, err
			}
			if len(value) > len(choice.Value) {
				choice.Value = value
			}
		}
		longest = append(longest, choice)
	}
	if size := operation.Size(longest); size > operation.MaxArgs {
		return nil, fmt.Errorf("the settings take %d bytes (at most %d: choose among short names for long texts)", size, operation.MaxArgs)
	}
	return v, nil
}
