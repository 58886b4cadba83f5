//go:build go1.27

package control

import "unsafe"

// This file is what the records of the harness mean, beyond package abi.

// FaultsOver is the text of the record with which the recovery begins.
const FaultsOver = "all faults are over"

// The Count of a record of the lifecycle, if the machine in its name has started or ended.
const (
	MachineUp = 1 + iota
	MachineDown
)

// The kinds of record that only package player writes, and only for a script with Spans.
const (
	RecordInvoked   = 128 + iota // the operation Step, which the text describes, begins at the machine in the name
	RecordCompleted              // it has ended; the text is its wire.Result, or "" if other operations replace it
	RecordTaken                  // the state in the name takes the value in the text
	RecordUntracked              // its further changes in this process are not recorded
)

// RecordWaiters is a kind of record. The text has a line on each goroutine that seems to be
// stuck, or to hold up one that is. The name has their positions, line by line.
const RecordWaiters = 144

// RecordExamined is a kind of record: the examination of a server at the end of a run that has failed. Its
// numbers differ between equal runs, so the executor replaces all of them by one RecordWaiters.
const RecordExamined = 145

// LinkMark separates the machines of an action from the far end of its link, in a record.
const LinkMark = ">"

// An Idleness is why a step has had no effect.
type Idleness uint32

const (
	Acts Idleness = iota
	NoLink
	NoMachine
	NoDuration
	NoAmount
	NoProcess
	NoFile
	NoFault
	NotDown
	OnClients
	OwnCode
	GoneOn
	NotCalled
)

// BytesOf returns the memory of a value without pointers, which is how such a value passes between processes.
func BytesOf[T any](v *T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v)) }
