// Package declarations reduces Go packages to what their importers need in order to compile.
//
// Each package becomes one file. It has the exported declarations with their comments, and the declarations that
// those refer to. Functions only panic, and structs lose their unexported fields.
//
// The package works on syntax alone, and is meant for ijongo's runtime. It assumes that there are no dot imports, and
// that the name of an import means the same in all files of a package.
package declarations
