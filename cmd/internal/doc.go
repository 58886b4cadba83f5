// Package internal has no code. The folders below it are the work of the ijongo command. Each imports only those after
// it in this list, and then rewrite, annot, internal and the runtime:
//
//	report    puts results into words, diagrams and pages
//	fleet     runs one search on many machines
//	command   what each subcommand does
//	target    decides what is built, and with which settings
//	campaign  runs a search in worker processes, and keeps what it finds
//	failure   reruns, shrinks, explains and judges a failure
//	build     instruments a package, and compiles its test binary
//	project   reads the packages of the user
//	flake     runs ordinary tests under many seeds
package internal
