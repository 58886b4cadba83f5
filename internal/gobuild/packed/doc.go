// Package packed keeps a runtime that cannot be downloaded beside a harness. The commit stays small, and the go
// command loads a fresh clone.
//
// The [Archive] lies beside the harness's go.mod, and unpacks to [Dir], with plain tar as well as with [Unpack].
// Its first file is a .gitignore, whose comment has the format, the runtime's version and a hash of the other files.
// That file keeps most of Dir out of git:
//
//	go.mod, packed/            committed   the runtime module, with one empty package
//	cluster/, nodes/, …        ignored     its other packages
//	api/go.mod, api/api.go     committed   the module [API]
//	api/ijongo/runtime/…       committed   the declarations of the packages that harnesses import
//	api/ijongo/go.mod          ignored
//
// The go command looks for a package in every module whose path is a prefix of the import path. In a fresh clone it
// finds the declarations in API. Unpacking adds the real packages, and a go.mod that cuts the declarations out of
// API. So exactly one module has each package, and no committed file changes. An ignored go.work could make the
// same switch, but it would hide the user's workspace, and rule out go mod vendor, -mod=mod and -modfile.
//
// The file [Imports] imports a package of each module, so that go mod tidy keeps both at all times.
//
// An archive brings its own layout, so one of format 1, in which all of Dir is ignored, unpacks like any other.
package packed
