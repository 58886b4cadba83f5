//go:build go1.26

package world

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/spell"
)

// A Describer calls the user's function. Choose returns the index of the value for each setting that it declares.
type Describer func(choose func(step.Setting) int) (*Spec, error)

// A Harness is all that the user's function can describe.
type Harness struct {
	step.Vocabulary
	Format   *sim.Format
	Describe Describer

	values map[string][]string // of each setting
	fixed  scenario.Choices

	goroutines bool // at least one choice of settings has goroutines, so all runs use the scheduler
}

// surveys is how many random choices of settings NewHarness tries. An operation or a setting may be declared only
// with some values of other settings.
const surveys = 256

// NewHarness finds the settings and operations of a harness. The search does not vary the fixed settings.
func NewHarness(describe Describer, fixed scenario.Choices) (*Harness, error) {
	h := &Harness{Describe: describe, values: map[string][]string{}, fixed: fixed}
	random := rand.New(rand.NewPCG(0, 0))
	for i := range surveys {
		// Survey i chooses no index above i, so the first survey has the first value of every setting.
		spec, err := describe(func(s step.Setting) int { return min(i, random.IntN(len(s.Values))) })
		if err != nil {
			return nil, err
		}
		h.learn(spec)
	}
	if len(h.Ops) > step.MaxOps {
		return nil, Mistakef("%d operations (declare at most %d, and give them arguments)", len(h.Ops), step.MaxOps)
	}
	for _, c := range fixed {
		if err := h.Knows(c); err != nil {
			return nil, fmt.Errorf("-set: %w", err)
		}
	}
	h.Format = h.Vocabulary.Format()
	h.Format.Nodes = h.nodesOf
	return h, nil
}

func (h *Harness) learn(spec *Spec) {
	h.goroutines = h.goroutines || spec.Goroutines
	for _, s := range spec.Settings {
		h.Settings = appendNew(h.Settings, s.Name)
		for _, value := range s.Values {
			h.values[s.Name] = appendNew(h.values[s.Name], value)
		}
	}
	for _, op := range spec.Ops {
		h.Ops = appendNew(h.Ops, op.Name)
	}
}

func appendNew(list []string, s string) []string {
	if slices.Contains(list, s) {
		return list
	}
	return append(list, s)
}

// Knows returns an error unless the harness has the setting and its value.
func (h *Harness) Knows(c scenario.Choice) error {
	values := h.values[c.Name]
	switch {
	case len(h.Settings) == 0:
		return fmt.Errorf("unknown setting %q (the harness has none: declare it with c.Choose)", c.Name)
	case values == nil:
		return fmt.Errorf("unknown setting %q (%sthe harness has %s)", c.Name, spell.Hint(c.Name, h.Settings), strings.Join(h.Settings, ", "))
	case !slices.Contains(values, c.Value):
		return fmt.Errorf("the setting %s has no value %q (write one of %s)", c.Name, c.Value, strings.Join(values, ", "))
	}
	return nil
}

// Pinned returns the index of a setting's value, if the search does not vary the setting.
func (h *Harness) Pinned(s step.Setting) (value int, isPinned bool) {
	if fixed, isFixed := h.fixed.Lookup(s.Name); isFixed {
		return max(slices.Index(s.Values, fixed), 0), true // the values may depend on another setting
	}
	return 0, s.Manual
}

// SpecOf describes the harness with the settings of a header.
func (h *Harness) SpecOf(header step.Header) (*Spec, error) {
	sealed := header.Sealed()
	spec, err := h.Describe(func(s step.Setting) int {
		if value, isPinned := h.Pinned(s); isPinned && !sealed {
			return value
		}
		return h.Choice(header, s)
	})
	if err != nil {
		return nil, err
	}
	return spec, h.Covers(spec)
}

// SpecWith describes the harness with the settings of a scenario. A setting that the scenario lacks has its fixed
// value, or else its first.
func (h *Harness) SpecWith(chosen scenario.Choices) (*Spec, error) {
	chosen = slices.Concat(chosen, h.fixed)
	spec, err := h.Describe(func(s step.Setting) int {
		if value, ok := chosen.Lookup(s.Name); ok {
			return max(slices.Index(s.Values, value), 0)
		}
		return 0
	})
	if err != nil {
		return nil, err
	}
	return spec, h.Covers(spec)
}

// Covers returns an error if the spec has a name that NewHarness has not found.
func (h *Harness) Covers(spec *Spec) error {
	const rare = "%q is declared in very few runs (declare it whatever the other settings are)"
	for _, s := range spec.Settings {
		if !slices.Contains(h.Settings, s.Name) {
			return Mistakef("the setting "+rare, s.Name)
		}
	}
	for _, op := range spec.Ops {
		if !slices.Contains(h.Ops, op.Name) {
			return Mistakef("the operation "+rare, op.Name)
		}
	}
	return nil
}

func (h *Harness) nodesOf(header []byte) int {
	spec, err := h.SpecOf(header)
	if err != nil {
		return 1 // the run reports the error
	}
	return spec.Nodes
}

// Mistakef returns an error of the harness. It begins with the user's line that has called the runtime, if any has.
func Mistakef(format string, args ...any) error {
	var stack [32]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for {
		f, more := frames.Next()
		isOurs := strings.HasPrefix(f.Function, "github.com/ijongo/ijongo/runtime/") && !strings.HasSuffix(f.File, "_test.go")
		isHost := strings.HasPrefix(f.Function, "testing.") || strings.HasPrefix(f.Function, "reflect.")
		switch {
		case !more || isHost:
			return fmt.Errorf(format, args...)
		case !isOurs:
			return fmt.Errorf("%s:%d: %s", f.File, f.Line, fmt.Sprintf(format, args...))
		}
	}
}
