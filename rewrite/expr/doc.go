// Package expr decides whether an expression of an annotation may stand in the
// code, and writes it as text there.
//
// An expression is checked by go/types in the scope where it will stand. It may
// call conversions, the builtins that only read, and functions of instrumented
// packages that are seen only to read. A call through a variable is not followed.
// One through an interface is, if every type that it can hold is instrumented: in a
// main package, or if other packages cannot name or cannot implement the interface.
// The clause pure vouches for others.
//
// An expression that can panic is evaluated under a guard that skips the visit,
// so that an annotation never changes what the program does:
//
//	//ijon:max r.log.last ; if r.up
//
//	if r != nil { if (r.up) { ijongo_maxu(7, 0, ijongo_u64(r.log.last)) } } else { ijongo_skip(7) }
//
// What is not seen: an expression that reads a variable which another goroutine
// writes is a data race that the program did not have. In a simulated cluster the
// race detector does not see it ([Package.Hide]).
package expr
