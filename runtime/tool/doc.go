// Package tool has no code. The packages below it are what the ijongo command and the code that it generates have to
// import from this module, so they cannot be internal. A harness must not import them: they change in any release.
package tool
