// Package death reads why a process of a target has died or hung. It turns the exit status and the output into an
// outcome whose key and text are the same for equal faults: it removes addresses, numbers of goroutines, and the calls
// of ijongo itself.
//
// # Keys of crashes
//
// The key of a crash is its kind and the user's topmost function on the stack. If a machine exits, the key is its last
// log message above the level INFO, without numbers, addresses and machine names. If code in the worker panics or calls
// log.Fatal, the key is the innermost call outside the standard library, loggers, and helpers such as must. Its other
// exits are known only by their status.
package death
