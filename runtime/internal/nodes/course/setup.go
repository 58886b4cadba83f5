//go:build go1.27

package course

import (
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Setup is what a harness has declared for one choice of its settings.
type Setup struct {
	Nodes      int
	Timeout    time.Duration // the usual timeout of the protocol
	Faults     nemesis.Faults
	Goroutines bool
	Tolerated  int // how many nodes may stay away
	Settings   []Setting
	Ops        []Op

	HasLiars bool // the harness has them, although this run may not
	Faulty   Set  // the nodes that may lie, with their twins
	Twins    int  // how many of the last nodes are twins

	LongestFault  time.Duration // that the search draws
	FaultsBounded bool          // the harness has set LongestFault, so the world enforces it
}

// Calm returns for how long nothing may be wrong, so that the nodes have heard from each other again.
func (s *Setup) Calm() time.Duration { return 4 * s.Timeout }

// OpNamed returns the index of an operation, or -1.
func (s *Setup) OpNamed(name string) int {
	return slices.IndexFunc(s.Ops, func(op Op) bool { return op.Name == name })
}

// Choices returns the value of each setting.
func (s *Setup) Choices() (all scenario.Choices) {
	for _, setting := range s.Settings {
		all = append(all, scenario.Choice{Name: setting.Name, Value: setting.Values[setting.Chosen]})
	}
	return all
}

// A Setting is a named choice of a harness.
type Setting struct {
	Name   string
	Values []string
	Manual bool // the search does not vary it
	Chosen int  // an index into Values
}

// FirstPhaseSetting names the setting that says with which requests the recovery begins.
const FirstPhaseSetting = "checked-first"

// IsInBytes reports whether the header of a byte input has a place for the setting. It has none for [FirstPhaseSetting],
// which would move the events of stored inputs. Their runs have its first value.
func (s Setting) IsInBytes() bool { return s.Name != FirstPhaseSetting }

// An Op is an operation that steps can call.
type Op struct {
	Name string
	Args []Arg
	On   Set // the nodes that can be called, or 0 for all
	Most int // how often the steps of a run can call it, or 0 for no limit
}

// An Arg is an argument of an operation. Its values are Names, or else Count numbers from Least on.
type Arg struct {
	Name   string
	Names  []string
	Least  int
	Count  int
	IsNode bool // the numbers are nodes
}

// Text returns value i of the argument as a scenario writes it.
func (a Arg) Text(i int) string {
	switch {
	case a.Names != nil:
		return a.Names[i]
	case a.IsNode:
		return Name(i)
	}
	return strconv.Itoa(a.Least + i)
}

// Limits of what fits into an input.
const (
	MaxValues       = 256     // of a setting
	MaxCombinations = 1 << 16 // of the arguments of an operation
	MaxOps          = 200
)

// Combinations returns in how many ways the operation can be called, or some number above MaxCombinations.
func (op Op) Combinations() int {
	const tooMany = MaxCombinations + 1
	n := int64(1)
	for _, a := range op.Args {
		n = min(n*int64(min(a.Count, tooMany)), tooMany)
	}
	return int(n)
}

// Value returns the index of the value that argument i has in a combination.
func (op Op) Value(combination, i int) int {
	for _, a := range op.Args[:i] {
		combination /= a.Count
	}
	return combination % op.Args[i].Count
}

// Combine returns the combination in which each argument has the value of the given index.
func (op Op) Combine(values []int) (combination int) {
	for i, a := range slices.Backward(op.Args) {
		combination = combination*a.Count + values[i]
	}
	return combination
}
