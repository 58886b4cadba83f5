// Package patterns interprets the package arguments of commands.
//
// They are patterns of the go command, with two additions. A directory may be written without a
// leading "./". And a pattern that ends in "/..." also reaches the modules below it that require
// or import ijongo's runtime, or have scenarios, because ijongo init gives a harness a module of its
// own, at which the go command stops.
package patterns
