//go:build go1.27

package nodes

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Choose declares a setting, and returns its value in this run. The search varies it, a scenario records it, and
// "ijongo fuzz -set name=value" fixes it. Put the simplest value first, because shrinking tries that value.
func (c *Cluster[N, M]) Choose(name string, values ...string) string {
	return c.setting(course.Setting{Name: name, Values: values})
}

// ChooseInt is [Cluster.Choose] for numbers.
func (c *Cluster[N, M]) ChooseInt(name string, values ...int) int {
	texts := ordered.Map(values, strconv.Itoa)
	n, _ := strconv.Atoi(c.Choose(name, texts...)) // without values the harness is refused
	return n
}

// ChooseBool is [Cluster.Choose] between false and true.
func (c *Cluster[N, M]) ChooseBool(name string) bool {
	return c.Choose(name, "false", "true") == "true"
}

// Option is like [Cluster.Choose], but the setting has its first value unless -set or a scenario says otherwise.
func (c *Cluster[N, M]) Option(name string, values ...string) string {
	return c.setting(course.Setting{Name: name, Values: values, Manual: true})
}

func (c *Cluster[N, M]) setting(s course.Setting) string {
	if !isName(s.Name) || len(s.Values) == 0 || len(s.Values) > course.MaxValues {
		c.refuse("setting %q with %d values (give it a name without =, and from 1 to %d values)", s.Name, len(s.Values), course.MaxValues)
		return ""
	}
	for _, known := range c.spec.Settings {
		if known.Name != s.Name {
			continue
		}
		if !slices.Equal(known.Values, s.Values) {
			c.refuse("setting %q is declared twice, with other values (give each its own name)", s.Name)
		}
		return known.Values[known.Chosen]
	}
	if c.mayDeclare("Choose") {
		s.Chosen = c.choose(s)
		c.spec.Settings = append(c.spec.Settings, s)
	}
	return s.Values[s.Chosen]
}

func isName(s string) bool { return s != "" && !strings.ContainsAny(s, "=\n") }
