//go:build go1.27

// Package player is the part of a cluster that runs in the simulator. Machine 0, the [Harness], plays the script, starts
// the other machines, runs the clients and makes the checks. [Harness.Run] shows the order. Its parts are:
//
//	plan         the faults that have been injected
//	machines     starts the servers, and judges how they end
//	readiness    when the cluster is ready
//	health       which machines are up and connected
//	stepper      takes the steps
//	triggers     lets a step wait for a protocol state
//	following    moves the steps of a saved scenario if the servers have another pace
//	outages      the faults that last much longer than the others
//	Operator     what clients and checks can do to machines
//	clients      runs the clients; permits paces them
//	requests     the set-up, and the operations that steps call
//	recovery     makes the checks, and repeats the final ones until their deadline
//	hangs        judges deadlocks, shutdowns and requests that do not end
//	views        compares the answers of the quiet cluster across restarts
//	obligations  checks the annotations of the verb eventually
//	suspicions   matches the passages of all machines
//	meter        keeps a run within its limit of cost
//
// Every process has a reporter, which tells the harness of its protocol states (visits.go, callers.go) and passages
// (passages.go), and leaves its feedback when it ends (observe.go). So does machine 0 itself, where only the goroutines
// of libraries can be delayed (clients.go).
//
// A steered run has to equal its replay. So the harness makes the same calls and allocations for
// an open step as for the one that it turns out to be, and keeps what only the executor needs in
// the control block.
package player
