// Package experiments finds where the faults of a failure of nodes do their harm. Package failure/experiment says how a
// cause is confirmed.
//
// The steps of nodes already name single messages, calls and places, so most experiments only leave a step out. A crash is
// moved from call to call. A power cut is tried file by file, and of the lost writes to that file a cause names the
// latest (loss.go). Twins differ in the seed of the whole run (luck.go).
package experiments
