// Package shipped makes a harness module build its server as go build builds it in the server's own module.
//
// The go command obeys the replace, exclude and godebug lines, the workspace and the vendor directory of the
// main module only, and that is the harness's. So [For] lets the go command list the server's packages in both
// modules. If the lists differ, it writes another go.mod for the harness into the user's cache, and edits that
// until they agree. Go commands get it with -modfile, and the user's files stay as they are.
//
// A harness module is one that ijongo init has written, or one with a cluster or nodes and only test files.
// Any other module has code of its own, which is built as its go.mod says. A server is a module in a directory
// whose packages the harness runs: as Programs, in machines or in nodes.
//
// The result is kept until a file changes that it depends on, so most commands list nothing.
package shipped
