//go:build go1.27

// Package narrate completes the timeline of a harness of bytes, so that each event says what it did
// even if the harness logs nothing.
//
// Package sim reports what happens to its network, and ijon.Node reports which node acts. A
// [Timeline] collects these facts beside the lines of the harness. After the run it words the facts
// that the harness has not logged itself, in the forms that ijon.Logf documents:
//
//	4 tick 01 07 00
//	    node 1 tick
//	5 deliver 03 00 00
//	    1->0 Vote Term:2
//
// The wording waits for the end of the run, because only the whole run shows whether the harness
// logs messages, and what it calls its nodes.
//
// A harness of nodes needs no wording. It reports typed records (records.go), as a cluster does.
package narrate
