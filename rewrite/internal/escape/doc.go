// Package escape finds the ways in which a field may be written without a call of its watch.
//
// A check on a field has to see every write, or it passes although the field has had a wrong value. Package rewrite
// inserts calls after the writes that it knows. This package looks at the program in SSA form, where each syntax has
// become one of a few instructions and each generic function has its type arguments. It reports all that is not known
// to be harmless:
//
//   - The address of the field is used for more than reading, at a place that package rewrite has not dealt with.
//   - The struct is converted from another struct type, or shares its memory with another type.
//   - A value from which reflection can get to the field is passed to a function outside the instrumented code. The
//     value is followed through interfaces, variables, fields, containers and calls.
//
// A function of the standard library is harmless if std.go lists it as such. One of another module is harmless if its
// name says that it logs, encodes or compares, if its package has no means to set a field, or if it asks for an
// interface whose methods it is going to call. See outside.go.
//
// # Limits
//
// To copy or clear whole structs, as copy, clear and append do, is no write: a copy has been checked where it was
// made, and a zero value is never checked. Neither is a change of what a field refers to, such as the elements of a map.
//
// The analysis does not tell one call of a function from another, nor one value of a struct type from another. So
// a helper that decodes into its parameter is reported if any caller passes it the struct.
package escape
