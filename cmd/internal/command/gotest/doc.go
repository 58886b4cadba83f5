// Package gotest runs go test on an instrumented copy of a module and collects
// what the tests cover.
//
// # The directory
//
// All results are in one directory, by default .ijongo/test in the root of the
// module: the instrumented copy, raw/ with the counters of each test process, and
// coverage.json. Each run replaces them, the profile only when the tests have
// ended. A run that is killed leaves the profile of the run before. The Go files
// of the copy are removed after the tests. Its edits and the test binaries stay in the
// user's cache, so that a run with the same source instruments, vets and links nothing.
//
// # The tests
//
// Run instruments the packages named, and what they and their tests import from
// the main module and from modules that sidecars name. The tests run in the copy,
// which has their testdata. Files that they write beside their source are written
// there. Artifacts and profiles go where go test puts them. Import paths and
// positions in the output are those of the user's files.
package gotest
