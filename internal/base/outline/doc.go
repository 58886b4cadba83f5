// Package outline lists the functions of a build, with what each of them calls.
//
// A run shows only the code that it reaches. With the outline, a function that a run lacks is either gone from the
// source or no longer reached. The binary cannot say which, because the linker drops unreachable functions.
package outline
