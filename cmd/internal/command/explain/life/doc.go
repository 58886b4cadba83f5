// Package life follows a value that a check has missed, or has seen twice, through the messages and
// files of a run. It reads the run's [wire.Journal], and makes no run itself.
//
// There are three passes. The first resolves the names of files (files.go). The second looks for the
// bytes of all values in streams, datagrams and files, also where they span two writes (search.go).
// The third plays the journal for one value, and keeps track of its copies (trail.go).
//
// # What counts as the value
//
// Values are short, so their bytes also occur by chance (match.go). A match does not count
//
//   - before the value was written, or later between the same bytes, as "v1" in a path;
//   - if it begins another value that had been written, as "v1" does "v12";
//   - among bytes that look random, unless the value is long or its length precedes it.
//
// A match inside a longer word is unsure, unless most values are found so. Base64, hexadecimal and
// the value's number as a float64 count only if most values are found in that form.
//
// # Unseen or absent
//
// That a value is not found proves nothing under TLS, compression or another encoding. So the other
// acknowledged values serve as a control: a value is said to be absent from the messages or files of
// a machine only if those show others. Files that show none are listed in [Life.Doubts].
//
// Memory is not observed. A machine has a value from when it reads or writes it until its process
// ends. Writes through a mapping are seen when the file is synced or unmapped, and reads never.
// Neither are child processes, transports in memory, and messages within a machine. The journal of a
// process is bounded: a life that reaches the bound ends there, and says so.
package life
