//go:build go1.27

// Package crash reads the report with which a Go process ends, and tells whether the code under
// test, ijongo or the host is to blame.
//
// It also reads stack traces ([ParseHeader], [AllStacks]) and the reports of the race detector ([Races]).
//
// A bug of ijongo and a lack of the host's memory, space, processes or descriptors are an [Error].
// They say nothing about the code under test, so they end a command with exit code 2 and are never
// recorded as failures. In doubt, the code under test is blamed.
//
// Every process of a simulated cluster links this package, so it compiles no regular
// expression and makes no system call while it is initialized.
package crash
