// Package stdreads finds the functions of the standard library that read the clock or randomness, such as uuid.NewV7.
// It reads the source of the user's Go, so it also knows the packages that a later release adds.
//
// The analysis follows names, and not types, because the type checker of one release may not understand the next. It
// takes a call x.M() for a call of any method M of the same package. So it finds too much, and says when it has had
// to guess. It does not follow a method of a type from another package, or a function that is passed as an argument.
package stdreads
