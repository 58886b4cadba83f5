package cluster

import (
	"math/bits"
	"strings"
)

// A set is some machines: bit k is machine k.
type set uint64

// clients is the machine of the harness, number 0.
const clients set = 1

func only(machine int) set { return 1 << uint(machine) }

func (s set) has(machine int) bool { return s&only(machine) != 0 }

// numbers returns the machines in rising order.
func (s set) numbers() (all []int) {
	for ; s != 0; s &= s - 1 {
		all = append(all, bits.TrailingZeros64(uint64(s)))
	}
	return all
}

// A roster is the names of the machines, by number.
type roster []string

func (c *Cluster) roster() roster {
	r := roster{harnessName}
	for _, m := range c.machines {
		r = append(r, m.name)
	}
	return r
}

// servers is all machines but that of the harness.
func (r roster) servers() set { return only(len(r)) - 2 }

// number returns the machine with a name, or -1.
func (r roster) number(name string) int { return index(r, name) }

func (r roster) of(s set) (names []string) {
	for _, k := range s.numbers() {
		names = append(names, r[k])
	}
	return names
}

func (r roster) list(s set) string { return strings.Join(r.of(s), " ") }

func index(list []string, s string) int {
	for i := range list {
		if list[i] == s {
			return i
		}
	}
	return -1
}
