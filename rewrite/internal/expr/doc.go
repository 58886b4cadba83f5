// Package expr checks that the expression of an annotation is valid and free of side effects, and
// generates the code that evaluates it.
//
// An expression is checked by go/types in the scope where it will stand. It may call conversions,
// the builtins that only read, and functions outside of the standard library that are seen only to read. A
// call through a variable is not followed. A call through an interface is followed if every type
// that the interface can hold is instrumented. That is so in a main package, or if other packages
// cannot name or cannot implement the interface. With the clause pure, the user vouches for any
// other call.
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
