// Package bundle writes and reads bundles: directories with the ijongo command and built
// targets, for machines that have neither Go nor the source.
//
//	ijongo               the command, which notices the index beside it and then builds nothing
//	ijongo-bundle.json   the index: a [Bundle]
//	bin/N/               the binary of package N; for fuzzing also its manifest and programs
//	files/IMPORTPATH/    the working directory of a package: testdata and other files asked for
//	flaky-baseline.txt   the known findings, if tests have any
//
// A bundle holds either fuzz functions or tests built for the simulator. It can be moved,
// shared and read-only. It runs on the platform that made it, and needs a compatible C library
// if the command or a target was built with cgo.
//
// The index lists the size of every file, so that an incomplete copy is refused. That is no
// defense against tampering: a bundle is a program.
package bundle
