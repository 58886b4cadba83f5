// Package patterns interprets the package arguments of commands.
//
// They are patterns of the go command, with two additions. A directory may be written without a
// leading "./". And a pattern that ends in "/..." also reaches the modules below it that require
// or import ijongo's runtime, or have scenarios, because ijongo init gives a harness a module of its
// own, at which the go command stops.
//
// A command that skips such a module says so. Like the go command, the pattern skips testdata, vendor, directories
// that begin with "." or "_", and directories that go.mod names in a line "ignore".
package patterns
