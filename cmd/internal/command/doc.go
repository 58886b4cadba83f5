// Package command has no code. The packages below it do the work of the subcommands. Their flags are in cmd/ijongo, and
// their reports in cmd/internal/report, or for flaky tests in cmd/internal/flake/format.
//
//	clean      ijongo clean
//	savedgoal  saves and replays the scenarios of a goal, for ijongo cmin -goal
//	container  the docker command that is printed on a host without the simulator
//	explain    ijongo explain
//	fuzzing    ijongo fuzz
//	gotest     ijongo test, for ordinary tests with annotations
//	mutants    ijongo mutants
//	scaffold   ijongo init
//	seeds      ijongo test with seeds
//	stored     opens a saved input, for ijongo replay, minimize, confirm, bisect and test
package command
