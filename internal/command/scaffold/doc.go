// Package scaffold writes the module that ijongo init starts a user with: a go.mod that
// builds a server as its own module would, a harness, a sidecar and a README.
// It also measures the times that a harness has to state, and writes them into its source, unless the
// [Evidence] is that the cluster has not formed.
//
// The harness has a module of its own, so the server's go.mod stays as it is. The replace
// lines of that file are repeated, and the other modules of the server's workspace are
// replaced by their directories. A dependency that would still be another than the server's own,
// such as one that the client upgrades, gets a replace line too.
//
// With a [Client], the workload calls all its methods. Its constructor is the function that gives
// the most methods, and of those the one that needs nothing but an address. What cannot be found,
// such as the port, is marked TODO, and the workload is then not attached.
//
// A package that is not a main package is a [Library]. Its harness has a node for package nodes, which calls the
// constructor whose result has the most methods. If that takes a connection, the node runs. Otherwise it passes a stub
// for each interface that the user has to implement. If there is nothing to pass, the node is a template.
//
// A [Workflow] runs the harness in GitHub Actions, and [MissingInClone] says what would keep it from
// building there.
//
// Nothing of the user's is overwritten: the directory must be new, or have only hidden files, and
// [Times.Write] replaces only values that it has written.
package scaffold
