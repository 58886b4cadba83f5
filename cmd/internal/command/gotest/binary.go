package gotest

import (
	"fmt"
	"slices"
)

// binaryFlags are the flags of go test that the test binary takes.
var binaryFlags = []string{"short", "count", "parallel", "timeout", "failfast", "fullpath", "shuffle"}

// notForSeeds are flags that make no sense when each test runs many times, in
// processes of its own.
var notForSeeds = append([]string{
	"bench", "benchmem", "benchtime", "cpu", "list", "exec", "artifacts", "cover", "covermode", "coverpkg",
	"blockprofilerate", "memprofilerate", "mutexprofilefraction",
}, outputs...)

// ForBinary returns the flags for go test -c and those for the binary that it
// builds, each as one word. It leaves out -run, -skip, -v and -json, which say
// what is run and shown.
func (a *Args) ForBinary() (build, test []string, err error) {
	for _, flag := range a.Flags {
		name, value, hasValue, _ := cutFlag(flag)
		word := name
		if hasValue {
			word += "=" + value
		}
		switch {
		case slices.Contains([]string{"run", "skip", "v", "json", "vet"}, name):
		case slices.Contains(notForSeeds, name):
			return nil, nil, fmt.Errorf("-%s is not possible with seeds (leave it out)", name)
		case slices.Contains(binaryFlags, name):
			test = append(test, "-test."+word)
		default:
			build = append(build, "-"+word)
		}
	}
	return build, test, nil
}

// Value returns the value of a flag, or nothing if it is not given.
func (a *Args) Value(name string) (value string) {
	for _, word := range a.Flags {
		if n, v, _, _ := cutFlag(word); n == name {
			value = v
		}
	}
	return value
}
