// Package internal has no code. The folders below it are what rewrite, annot and the command stand on. They import none
// of those, and each imports only those after it in this list, and the runtime:
//
//	structure  tests of the rules that the source follows, such as this one
//	dev        programs for contributors
//	cover      counts of coverage, and their files
//	simulator  the scheduler, clock, network and disk, compiled into the standard library
//	gobuild    runs the go command, and reads modules
//	migrate    converts old formats when a file is opened
//	base       small utilities
package internal
