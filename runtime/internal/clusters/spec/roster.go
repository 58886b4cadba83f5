//go:build go1.27

package spec

import (
	"math/bits"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// MaxMachines is how many servers a cluster can have.
const MaxMachines = scope.MaxMachines

// HarnessName is the name of machine 0, on which clients and checks run.
const HarnessName = scenario.Clients

// A Set is some machines: bit k is machine k.
type Set uint64

// Clients is the machine of the harness, number 0.
const Clients Set = 1

// Only returns the set of one machine.
func Only(machine int) Set { return 1 << uint(machine) }

// Has reports whether a machine is in the set.
func (s Set) Has(machine int) bool { return s&Only(machine) != 0 }

// Numbers returns the machines in rising order.
func (s Set) Numbers() (all []int) {
	for ; s != 0; s &= s - 1 {
		all = append(all, bits.TrailingZeros64(uint64(s)))
	}
	return all
}

// A Roster is the names of the machines, by number.
type Roster []string

// Servers is all machines but that of the harness.
func (r Roster) Servers() Set { return Only(len(r)) - 2 }

// Number returns the machine with a name, or -1.
func (r Roster) Number(name string) int { return slices.Index(r, name) }

// Of returns the names of some machines.
func (r Roster) Of(s Set) (names []string) {
	for _, k := range s.Numbers() {
		names = append(names, r[k])
	}
	return names
}

// List returns them as a scenario has them.
func (r Roster) List(s Set) string { return strings.Join(r.Of(s), " ") }
