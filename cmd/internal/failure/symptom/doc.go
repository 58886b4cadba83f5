// Package symptom puts a failure into words for a reader: for a cluster a headline that says what went wrong,
// a message with short stacks, and who waits for whom. What is stored, and what -known matches, stays as the run
// has reported it. [Words] compares the messages of failures.
//
// It works from the facts of a failure. If only the text of a failure is known, they are read from that.
package symptom
