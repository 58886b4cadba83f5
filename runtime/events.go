//go:build go1.27

package ijon

import "github.com/ijongo/ijongo/runtime/tool/probe"

// This file serves a harness with its own events.

// Node declares that what follows happens on node n of the system under test. The random numbers and map orders of the
// code under test then come from a stream of that node, so that a draw on one node does not change what another draws.
// Nodes above 63 share streams.
func Node(n int) { probe.Node(n) }

// Schedule declares the layout of the harness's input. Call it before f.Fuzz.
func Schedule(l Layout) { probe.Schedule(l) }

// A Layout says how a harness reads its bytes: a header, and then a record of a fixed width for each event.
// [probe.Layout] documents the fields.
type Layout = probe.Layout

// A Kind is one kind of event. [probe.Kind] documents the fields.
type Kind = probe.Kind

// A Field describes what a byte of an event selects, so that a search can move many events to another node.
type Field = probe.Field

// The fields. A byte that picks one of n things picks the one with that number, modulo n.
const (
	FieldOther      Field = probe.FieldOther      // a number, a direction
	FieldNode       Field = probe.FieldNode       // a node
	FieldNodeOrRole Field = probe.FieldNodeOrRole // below FirstRole a node, from there on one by what it is
	FieldLink       Field = probe.FieldLink       // a link between two nodes, of number from*nodes + to

	FirstRole = probe.FirstRole
)

// A System is a system under test that can be saved and loaded, so that a search need not replay the events that have
// led to a state. [probe.System] documents the methods.
type System = probe.System

// Moved is called by the method Load of a [System], to report that the object at from in the snapshot is now at to.
func Moved(from, to any) { probe.Moved(from, to) }
