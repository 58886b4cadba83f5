// Package page writes an explanation as one HTML file, which needs no server and no network.
//
// # What is on the page
//
// The failure, the sentences on its cause and the rates of the steps come first, and then a cycle
// of transactions, as SVG, if the failure is one. The chart has the
// steps, the chance of failure, a lane for each machine with its faults and states, and the
// operations by their latency, as Jepsen plots them. Below it the findings, with their source, link into
// the timeline, which opens at the cause and lists the lines of the range on view. A run of bytes or nodes has events
// in place of times, and its beliefs as states.
//
// Faults, states and operations are the spans that the run reports, so the operations of a harness's
// own clients are absent. Of a state with several instances on a machine, a band shows the value
// that any took last. It ends after 500 changes in one process.
//
// # How it is made
//
// html/template writes the text, and the run as JSON, in columns. The script draws the chart on a
// canvas, and makes elements of only the rows in sight. Its files are joined in the order of [scripts].
//
// The code under test may print anything. Control characters become Go escapes, the script never
// takes text for markup, and the page's Content-Security-Policy forbids all requests, and all
// scripts and styles but its own.
package page
