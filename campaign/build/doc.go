// Package build makes a target out of a package: it finds the fuzz function, makes an
// instrumented copy of the module, and builds the test binary of the copy.
//
// Copy and binary are in one directory. They are made again if something changed: a source
// file of the package or of its imports, a sidecar, a setting, the go command or ijongo
// itself. The directory is a cache, and can be deleted at any time. The runtime is not in
// the copy but in Go's build cache, so that it is compiled for the first target only.
package build
