//go:build go1.27

// Package schedule converts an input of bytes into a scenario ([Convert]). AFL++ writes such inputs, by the [Layout],
// and some stored inputs have this form. The rest of the engine knows scenarios only: its own search draws them
// directly (package generate).
//
// An input is a header and a record for each event. What is missing of the header is zero.
//
//	bytes 0..7  seed of the run, little endian
//	byte 8      tempo: the run lasts 2 seconds, or up to 30
//	byte 9      think time of the clients, and whether faults begin before the servers work
//	byte 10     time before the first event
//	then, for each event:
//	  byte 0    its position in the table, modulo the number of events
//	  byte 1    a machine
//	  byte 2    another one, or the amount
//	  byte 3    time until the next event
//	  byte 4    how long it lasts
//	  byte 5    seed of all that is random from then on
//
// Byte 4 of a long outage is on a scale of its own, and its gap begins when it is over.
//
// A prefix of the events makes a run that begins as the whole one does, up to the time of the
// next event. Inputs are stored, so their meaning is fixed: testdata/schedules.golden.
package schedule
