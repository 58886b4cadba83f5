// Package abi is the one definition of what the parts of the simulator share: the calls
// of a program to the simulator, the kinds of fault, the layout of shared memory, and
// the environment.
//
// Three parties compile abi.go, and none of them can import another:
//
//   - the command and package kernel import this package;
//   - the simulated standard library gets the file through the overlay, as package
//     internal/runtime;
//   - module runtime has a generated copy, runtime/internal/common/abi.
//
// So the file has no imports, Go 1.17 syntax, and nothing that allocates. After a change
// run go generate, and raise [Version] if a harness and a simulator from before and
// after it would misunderstand each other.
package abi

//go:generate go test -run TestCopy -update
