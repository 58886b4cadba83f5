package control

// This file is what the records of the harness mean, beyond package abi.

// FaultsOver is the text of the record with which the recovery begins.
const FaultsOver = "all faults are over"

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
)
