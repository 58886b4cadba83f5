// Package goenv holds the environment of go commands and other child processes as a value.
//
// Build tags, other versions of dependencies and the choice of cgo reach the go command as
// variables. They differ between the targets of one process, so nothing sets them in the
// process's own environment. An [Env] holds them, and starts the commands.
//
// A build passes through many packages, whose released functions take a context and no
// environment. Between them an Env travels in the context: see [Env.Context] and [From].
package goenv
