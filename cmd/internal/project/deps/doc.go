// Package deps tells which of a server's dependencies are part of the system under test.
package deps
