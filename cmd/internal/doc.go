// Package internal has no code. The folders below it are the work of the ijongo command. Each imports only those after
// it in this list, and then rewrite, annot, internal and the runtime:
//
//	report    puts results into words, diagrams and pages
//	fleet     runs one search on many machines
//	command   what each subcommand does
//	target    decides what is built, and with which settings
//	campaign  runs a search in worker processes, and keeps what it finds
//	engine    has what differs between bytes, nodes and clusters, and judges a stored failure
//	failure   has what the engines share to rerun, shrink and explain a failure
//	build     instruments a package, and compiles its test binary
//	project   reads the packages of the user
//	flake     runs ordinary tests under many seeds
//
// # From a node to the report
//
// The first three steps happen in a worker, and their paths begin with runtime/. The others happen in the command,
// and their paths begin with cmd/internal/.
//
//  1. Draw in internal/nodes/runner/search.go lets internal/nodes/strike draw a run. Its steps are copied to shared
//     memory, so that they survive a crash.
//  2. internal/nodes/environment plays the steps, and tells internal/nodes/check of each event. A check that is
//     violated ends the run. Then conclude in internal/nodes/runner/runner.go writes that into a run.Outcome.
//  3. settle in tool/worker/runner.go makes a wire.Outcome of it, with the key by which failures are grouped.
//     Worker.fail in tool/worker/worker.go sends it.
//  4. campaign/worker.go receives the outcome, or sees the process die. Each step from here to the seventh ends in
//     an event, which campaign/events.go passes to the next. campaign/suspects.go queues the run as a suspect.
//  5. Decide in campaign/triage/triage.go reruns it in a fresh process. If it fails again, campaign/folder stores
//     it. From here on it is a parsed scenario, in a repro.Input.
//  6. campaign/refine/shrink.go shrinks it, and records its timeline. Package engine/engines leads to
//     the shrinker of nodes, engine/nodes/shrinker. If there are failures to tell apart, their causes are
//     compared.
//  7. campaign/report.go has campaign/answer answer the goals, and campaign/progress/verdict.go give the verdict.
//  8. cmd/ijongo/fuzz.go hands the result to cmd/ijongo/reporter.go, which prints it. report/sections.go prints the
//     sections that the style of the engine lists, and report/story draws the timeline.
//
// For a cluster, the first three steps are in search, player and driver of runtime/internal/clusters.
//
// Every command that later reruns the failure gets its verdict from engine/judge. A scenario runs with other
// seeds, and with the changes of runtime/tool/neighbor. runtime/tool/scenario/rules turns those runs into the
// verdict, for nodes also in plain go test.
//
// # Terms
//
// These terms occur in many packages, beside those of docs/reference/glossary.md:
//
//   - A campaign is a search, with its directory.
//   - A cue is the part of a step that says when it acts, such as "after 1s".
//   - An engine is the code that makes the runs of a search: of bytes, of nodes or of clusters.
//   - A guess is a state that ijongo has chosen for a program without annotations.
//   - An injection is a fault, a delay or calls at a visit of a state. The code and the JSON of nodes call it a strike.
//   - An oracle is a check, in package sim and in stored files.
//   - A schedule is an input whose bytes are a list of events.
//   - A target is, in package target, a fuzz function with its settings and its campaign directory. In package
//     campaign it is the built test binary and the fuzz function in it.
//   - A variant is a changed input or scenario. A mutant is a bug that ijongo has planted.
//   - A world is, for nodes, all that lies outside a node. In package flake it is the seed and the rates of delay
//     and preemption of one run. In the runtime it is the functions through which annotations ask the simulator.
package internal
