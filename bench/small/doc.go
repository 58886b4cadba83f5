// Package small has the small servers by which a change to the search of clusters is judged.
// bench/README.md has the method.
//
// Each server has one bug, in the shape of a real one, and is a directory with these files:
//
//	doc.go                  the bug
//	server.go               the server, on package kit; the fix is a branch on Node.Fixed
//	fuzz_test.go            the harness FuzzServer; -set variant=fixed selects the fix
//	states.ijon             at most five annotations that guide
//	testdata/bug.scenario   steps that show the bug; the line "expect" tells its failure from others
//	testdata/stages.ijon    the states that lead to it, which a campaign counts and cannot use
//
// A model that saw only the fixed source wrote the files states.ijon. Do not improve them with
// knowledge of the bug, and do not read the servers in the directory apart.
package small
