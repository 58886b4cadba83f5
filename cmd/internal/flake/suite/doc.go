// Package suite finds the packages that have tests, builds their test binaries
// with an overlay, and lists the tests in them.
//
// Packages are built one after the other, those that a change has touched
// first. Each is handed on as soon as it is built, so that its tests run while
// the next one is compiled.
package suite
