// Package modfiles finds and reads the go.mod, the go.work and the vendor directory that apply to a directory,
// without running the go command.
package modfiles
