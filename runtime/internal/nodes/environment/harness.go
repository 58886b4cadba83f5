//go:build go1.27

package environment

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/spell"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Describer calls the function that the user has passed to nodes.Fuzz, and returns the Spec that the function has
// filled in. For each setting that the function declares, it calls choose to get the index of the value to use.
type Describer func(choose func(course.Setting) int) (*Spec, error)

// A Harness holds what all runs of one call of nodes.Fuzz share: the names of the settings and operations, and the
// format of the inputs. A Spec, in contrast, describes the nodes for one choice of settings.
type Harness struct {
	course.Vocabulary
	Layout   probe.Layout // of the byte inputs
	Describe Describer
	Calls    wire.Calls // empty in plain go test, where nobody has read the source

	values  map[string][]string // the possible values of each setting, by its name
	setFlag scenario.Choices    // the values that the user has given with the flag -set

	MostNodes    int  // with any choice of settings
	MayHaveLiars bool // with at least one choice of settings
	goroutines   bool // at least one choice of settings has goroutines, so all runs use the scheduler
}

// NewHarness finds the settings and operations of a harness. The user's function may declare an operation or a setting
// only for certain values of other settings, so NewHarness calls it with many random choices. setFlag has the values of
// the flag -set.
func NewHarness(describe Describer, setFlag scenario.Choices) (*Harness, error) {
	const samples = 256
	h := &Harness{Describe: describe, values: map[string][]string{}, setFlag: setFlag}
	random := rand.New(rand.NewPCG(0, 0))
	for i := range samples {
		// Sample i chooses no index above i, so the first sample has the first value of every setting.
		spec, err := describe(func(s course.Setting) int { return min(i, random.IntN(len(s.Values))) })
		if err != nil {
			return nil, err
		}
		h.learn(spec)
	}
	if len(h.Ops) > course.MaxOps {
		return nil, Mistakef("%d operations (declare at most %d, and give them arguments)", len(h.Ops), course.MaxOps)
	}
	for _, c := range setFlag {
		if err := h.CheckChoice(c); err != nil {
			return nil, fmt.Errorf("-set: %w", err)
		}
	}
	h.Layout = h.Vocabulary.Layout()
	h.Layout.Nodes = h.nodesOf
	return h, nil
}

// learn adds the settings, values and operations of spec to h.
func (h *Harness) learn(spec *Spec) {
	h.MayHaveLiars = h.MayHaveLiars || spec.HasLiars
	h.MostNodes = max(h.MostNodes, spec.Nodes)
	h.goroutines = h.goroutines || spec.Goroutines
	for _, s := range spec.Settings {
		if s.IsInBytes() {
			h.Settings = ordered.Add(h.Settings, s.Name)
		}
		for _, value := range s.Values {
			h.values[s.Name] = ordered.Add(h.values[s.Name], value)
		}
	}
	for _, op := range spec.Ops {
		h.Ops = ordered.Add(h.Ops, op.Name)
	}
}

// CheckChoice returns an error unless the harness has the setting and its value.
func (h *Harness) CheckChoice(c scenario.Choice) error {
	values := h.values[c.Name]
	switch {
	case values == nil && len(h.Settings) == 0:
		return fmt.Errorf("unknown setting %q (the harness has none: declare it with c.Choose)", c.Name)
	case values == nil:
		return fmt.Errorf("unknown setting %q (%sthe harness has %s)", c.Name, spell.Hint(c.Name, h.Settings), strings.Join(h.Settings, ", "))
	case !slices.Contains(values, c.Value):
		return fmt.Errorf("the setting %s has no value %q (write one of %s)", c.Name, c.Value, strings.Join(values, ", "))
	}
	return nil
}

// FixedValue reports whether a setting is fixed, which means that the search does not vary it. If so, it returns the
// index of the value.
func (h *Harness) FixedValue(s course.Setting) (index int, isFixed bool) {
	if value, ok := h.setFlag.Lookup(s.Name); ok {
		return indexOrFirst(s, value), true
	}
	if s.Manual { // declared with Cluster.Option, which defaults to the first value
		return 0, true
	}
	return 0, false
}

// indexOrFirst returns the index of value among the values of s. It falls back to the first value if s lacks the given
// value, which can happen when the values of s depend on another setting.
func indexOrFirst(s course.Setting, value string) int {
	if i := slices.Index(s.Values, value); i >= 0 {
		return i
	}
	return 0
}

// SpecOf returns the Spec for the settings in the header of a byte input. A fixed setting ignores the header, unless
// the header records the settings of an earlier run, which a replay must repeat exactly.
func (h *Harness) SpecOf(header course.Header) (*Spec, error) {
	isRecorded := header.Sealed()
	spec, err := h.Describe(func(s course.Setting) int {
		if index, isFixed := h.FixedValue(s); isFixed && !isRecorded {
			return index
		}
		return h.Choice(header, s)
	})
	if err != nil {
		return nil, err
	}
	return spec, h.checkNames(spec)
}

// FromBytes sets c to the course of a byte input, and returns the Spec for its settings.
func (h *Harness) FromBytes(c *course.Course, input []byte) (*Spec, error) {
	spec, err := h.SpecOf(h.HeaderOf(input))
	if err == nil {
		h.Vocabulary.FromBytes(c, input, &spec.Setup)
	}
	return spec, err
}

// SpecWith returns the Spec for the settings of a scenario. A setting that the scenario omits has its value from -set,
// or else its first value.
func (h *Harness) SpecWith(chosen scenario.Choices) (*Spec, error) {
	spec, err := h.Describe(func(s course.Setting) int {
		if value, ok := chosen.Lookup(s.Name); ok {
			return indexOrFirst(s, value)
		}
		if value, ok := h.setFlag.Lookup(s.Name); ok {
			return indexOrFirst(s, value)
		}
		return 0
	})
	if err != nil {
		return nil, err
	}
	return spec, h.checkNames(spec)
}

// checkNames returns an error if spec has a setting or an operation that the samples of NewHarness have missed.
// The format of the inputs has no place for it.
func (h *Harness) checkNames(spec *Spec) error {
	const rare = "%q is declared in very few runs (declare it whatever the other settings are)"
	for _, s := range spec.Settings {
		if s.IsInBytes() && !slices.Contains(h.Settings, s.Name) {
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

// nodesOf returns the number of nodes in a run with the given header.
func (h *Harness) nodesOf(header []byte) int {
	spec, err := h.SpecOf(h.HeaderOf(header))
	if err != nil {
		return 1 // the run reports the error
	}
	return spec.Nodes
}

// Mistakef returns an error for a mistake in the user's harness. If the user's code is among the callers, the message
// begins with the file and line of its innermost call.
func Mistakef(format string, args ...any) error {
	var stack [32]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for {
		f, more := frames.Next()
		// Package testing calls the user's code, also through reflect, so the search can end at these packages.
		inTestRunner := strings.HasPrefix(f.Function, "testing.") || strings.HasPrefix(f.Function, "reflect.")
		if !more || inTestRunner {
			return fmt.Errorf(format, args...)
		}
		inIjongo := strings.HasPrefix(f.Function, "github.com/ijongo/ijongo/runtime/") && !strings.HasSuffix(f.File, "_test.go")
		if !inIjongo {
			return fmt.Errorf("%s:%d: %s", f.File, f.Line, fmt.Sprintf(format, args...))
		}
	}
}
