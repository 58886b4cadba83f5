// Package bytes has no code. The package below it is the engine of bytes, which runs an ordinary fuzz function or a
// harness of package sim:
//
//	search  makes inputs, and keeps those that reach something new
//
// It changes inputs with runtime/tool/mutate, which also serves AFL++. It may import the packages below common, but
// none below nodes or clusters. Nodes import it, because a harness of nodes also plays bytes.
package bytes
