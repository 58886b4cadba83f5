// Package build builds a target, which is the test binary that a search runs. It finds the fuzz
// function, makes an instrumented copy of the module, and builds the test binary of the copy.
//
// Copy and binary are in one directory of the user's cache, a slot. They are made again if something changed: a
// source file of the package or of its imports, a sidecar, a setting, the go command or ijongo itself. Commands
// that need the same build share its slot, and no build replaces one that a command still uses. The slot has a
// [rewrite.Cache], so that a new build rewrites only what has changed. The runtime and the modules of the module
// cache are not in the copy but in Go's build cache, so that a new directory compiles none of their packages that
// another has compiled with the same edits.
//
// The copy for ijongo test has a key and a slot too: see [TestCopy].
//
// # What an edit rewrites
//
// After an edit, a build checks and rewrites the harness, the changed packages, and all that depend on them. It
// takes the other packages from the last build, with these exceptions:
//
//   - Annotations can refer to each other across packages. So the packages that have some, or that may write a
//     watched field, are rewritten together if one of them or a sidecar has changed. They are rewritten in every
//     build if the harness has annotations, if a sidecar has a line const, and with -changed or -aim.
//   - All instrumented packages are rewritten if ijongo guesses states, or if a suspicion calls inside, because
//     both look through all functions.
//   - For nodes, any package may write a variable of another. So only utilities, such as protobuf or a logger, are
//     taken from the last build.
package build
