// Package defaults lists the faults and checks that releases have turned on by default, and says
// which of them this program has.
//
// A new fault or check can fail a harness that passed before. So a harness gets the defaults of the
// version of the runtime that its go.mod requires, as a Go program gets the GODEBUG defaults of its go
// line. The code is always that of the ijongo command. What a harness sets itself, and what a scenario
// says, applies with every version.
//
// To add a default, give it a constant, a row in the table and a row in docs/reference/compatibility.md, and
// let the code ask [Default.On].
package defaults

import "strings"

// A Default is a fault or a check that not every version has. Its value is sent to the command, which
// may be of a later version, so it never changes.
type Default string

const (
	StopAndJoin Default = "stop and join"

	Outages           Default = "outages"
	ClientLinks       Default = "client links"
	Preemptions       Default = "preemptions"
	FullBlocks        Default = "full blocks"
	FailingOperations Default = "failing operations"
	SkippedSearches   Default = "skipped searches"

	DeviceSync         Default = "device sync"
	FailedSync         Default = "failed sync"
	InconclusiveOutage Default = "inconclusive outage"
	UndecidedSearches  Default = "undecided searches"
	KnownCauses        Default = "known causes"
	RemovedChecks      Default = "removed checks"
	StatusVerdict      Default = "status verdict"
	StaleConsequents   Default = "stale consequents"
	ProtobufFields     Default = "protobuf fields"
	BackOff            Default = "back-off"
	CutRuns            Default = "cut runs"
	NearSteps          Default = "near steps"
	ServerConstants    Default = "server constants"
	Hangs              Default = "hangs"
	Views              Default = "views"
	ShownValues        Default = "shown values"
	TimerOutages       Default = "timer outages"
	EmptyComparisons   Default = "empty comparisons"

	SealedHost       Default = "sealed host"
	ComputingRuns    Default = "computing runs"
	Behavior         Default = "behavior"
	NarrowMasks      Default = "narrow masks"
	EarlyReads       Default = "early reads"
	StuckRequests    Default = "stuck requests"
	PresetFaults     Default = "preset faults"
	Reboots          Default = "reboots"
	SameReplacements Default = "same replacements"
	WholeModules     Default = "whole modules"
	QuietOutages     Default = "quiet outages"
	StaleScenarios   Default = "stale scenarios"
	RefusedReads     Default = "refused reads"

	Determinism         Default = "determinism"
	HarnessAnnotations  Default = "harness annotations"
	PlainTests          Default = "plain tests"
	StrictScenarios     Default = "strict scenarios"
	ShippedServers      Default = "shipped servers"
	Jitter              Default = "jitter"
	ChecksBeforeCrashes Default = "checks before crashes"
	WritableAgain       Default = "writable again"
	SentValues          Default = "sent values"
	NothingCompared     Default = "nothing compared"

	WorkingNodes Default = "working nodes"
	Boundary     Default = "boundary"
	StuckNodes   Default = "stuck nodes"
	StockChecks  Default = "stock checks"
)

// Each release has the highest version by which a go.mod can require it. Without a tag that is the
// pseudo-version of its own commit: the runtime that it pins is of an earlier commit.
const (
	releaseB4a9dbf = "v0.0.0-20261226010804-b4a9dbfd38e3"
	release1b1ab79 = "v0.0.0-20261226182442-1b1ab7983c0a"
	release3756d54 = "v0.0.0-20261229212339-3756d54b606f"
	releaseBc3f1db = "v0.0.0-20261231133548-bc3f1db84fc1"
	releaseC14fc5b = "v0.0.0-20270102023346-c14fc5ba0c5f"
	releaseBcbc45f = "v0.0.0-20270103043254-bcbc45f77e27"
)

// A row describes a default.
type row struct {
	Default
	after     string // the last release that lacks it
	words     string // for the user, after "adds"
	anyTarget bool   // it does not only concern clusters
	required  bool   // a module without a requirement lacks it, as it could not keep the earlier behavior otherwise
}

var table = []row{
	{Default: StopAndJoin, after: releaseB4a9dbf, words: "the faults Stop and Join"},

	{Default: Outages, after: release1b1ab79, words: "long outages"},
	{Default: ClientLinks, after: release1b1ab79, words: "slow and lossy links to clients"},
	{Default: Preemptions, after: release1b1ab79, words: "delays between statements"},
	{Default: FullBlocks, after: release1b1ab79, words: "the fault fillblocks"},
	{Default: FailingOperations, after: release1b1ab79, words: "an error if an operation never succeeds"},
	{Default: SkippedSearches, after: release1b1ab79, words: "an error if every run is skipped", anyTarget: true},

	{Default: DeviceSync, after: release3756d54, words: "an fsync that reaches only its own device"},
	{Default: FailedSync, after: release3756d54, words: "data that is readable but not durable after a failed fsync"},
	{Default: InconclusiveOutage, after: release3756d54, words: "an error if an outage may explain a failure"},
	{Default: UndecidedSearches, after: release3756d54, words: "an error if no run is decided"},
	{Default: KnownCauses, after: release3756d54, words: "an error if a known scenario fails with less than it states"},
	{Default: RemovedChecks, after: release3756d54, words: "an error if a scenario's checks are gone"},
	{Default: StatusVerdict, after: release3756d54, words: "the verdict as the exit code of status", anyTarget: true, required: true},
	{Default: StaleConsequents, after: release3756d54, words: "obligations that an outdated fulfill does not meet"},
	{Default: ProtobufFields, after: release3756d54, words: "the hidden fields and the oneof results of protobuf messages in package calls"},
	{Default: BackOff, after: release3756d54, words: "longer pauses between the attempts of a final check that keeps failing"},
	{Default: CutRuns, after: release3756d54, words: "an error if many runs pass the limit of cost"},
	{Default: ServerConstants, after: release3756d54, words: "arguments from the constants of the servers"},
	{Default: NearSteps, after: release3756d54, words: "runs in which clients work only near the steps"},
	{Default: Hangs, after: release3756d54, words: "checks for deadlocks at any time and for shutdowns that outlast their Grace"},
	{Default: Views, after: release3756d54, words: "the views of package calls"},
	{Default: ShownValues, after: release3756d54, words: "a check that an eventual set or list keeps what it has shown"},
	{Default: TimerOutages, after: release3756d54, words: "outages of up to an hour that outlast a server's timer"},
	{Default: EmptyComparisons, after: release3756d54, words: "undecided runs if a workload has nothing to compare"},

	{Default: SealedHost, after: releaseBc3f1db, words: "the same variables, user and paths on every host"},
	{Default: ComputingRuns, after: releaseBc3f1db, words: "a timeout that steps and outages do not extend while a run only computes"},
	{Default: Behavior, after: releaseBc3f1db, words: "checks of package calls that no word in a name or an error turns off"},
	{Default: NarrowMasks, after: releaseBc3f1db, words: "masks for one method and path"},
	{Default: EarlyReads, after: releaseBc3f1db, words: "final reads before a workload's last write"},
	{Default: StuckRequests, after: releaseBc3f1db, words: "a check that every request ends"},
	{Default: PresetFaults, after: releaseBc3f1db, words: "DefaultFaults as the first value of Faults"},
	{Default: Reboots, after: releaseBc3f1db, words: "restarts and reboots as on Linux"},
	{Default: SameReplacements, after: releaseBc3f1db, words: "an error if the replace lines differ from the server's"},
	{Default: WholeModules, after: releaseBc3f1db, words: "coverage and mutants in all packages of a server's module"},
	{Default: QuietOutages, after: releaseBc3f1db, words: "outages during which the clients are quiet"},
	{Default: StaleScenarios, after: releaseBc3f1db, words: "an error if a scenario cannot be read or expects a check that is gone"},
	{Default: RefusedReads, after: releaseBc3f1db, words: "a failure if a machine refuses the connection of a final read"},

	{Default: Determinism, after: releaseC14fc5b, words: "random numbers, map order and time from the input of a harness of events", anyTarget: true},
	{Default: HarnessAnnotations, after: releaseC14fc5b, words: "annotations in test files, and an error if a check cannot take effect", anyTarget: true},
	{Default: StrictScenarios, after: releaseC14fc5b, words: "an error in a search too if a scenario no longer applies, and for any check that is gone"},
	{Default: PlainTests, after: releaseC14fc5b, words: "a failure if plain go test cannot judge a saved input", anyTarget: true},
	{Default: ShippedServers, after: releaseC14fc5b, words: "the GODEBUG defaults and dependencies of the server's own module"},
	{Default: Jitter, after: releaseC14fc5b, words: "a delay of its own for each packet"},
	{Default: ChecksBeforeCrashes, after: releaseC14fc5b, words: "checks for deadlocks and stuck requests before a crash"},
	{Default: WritableAgain, after: releaseC14fc5b, words: "a check that all that was writable is writable after the faults"},
	{Default: SentValues, after: releaseC14fc5b, words: "comparisons of every value that a client has sent"},
	{Default: NothingCompared, after: releaseC14fc5b, words: "an error if a search has compared nothing"},

	{Default: WorkingNodes, after: releaseBcbc45f, words: "nodes whose work takes time, delays of their goroutines, long faults and losses in single files", anyTarget: true},
	{Default: Boundary, after: releaseBcbc45f, words: "the clock and random numbers of nodes in all dependencies, and fixed seeds that stay fixed", anyTarget: true},
	{Default: StuckNodes, after: releaseBcbc45f, words: "checks for deadlocks and endless loops of nodes, whose runs end at a known annotation too", anyTarget: true},
	{Default: StockChecks, after: releaseBcbc45f, words: "checks of nodes for storms of messages and for decisions of different types", anyTarget: true},
}

// Required is the version of the runtime that the harness's go.mod requires, or "". Package ijon sets
// it when it is initialized, and tests may change it.
var Required string

// On reports whether the program has the default. It does not allocate.
func (d Default) On() bool { return d.OnWith(Required) }

// OnWith reports whether a program that requires a version has the default.
func (d Default) OnWith(required string) bool {
	for i := range table {
		if table[i].Default == d {
			return isAfter(required, table[i].after) && (required != "" || !table[i].required)
		}
	}
	panic("defaults: no row for " + string(d))
}

// Names returns those of the defaults that the program has.
func Names() (names []string) {
	for _, r := range table {
		if r.On() {
			names = append(names, string(r.Default))
		}
	}
	return names
}

// Advise adds a line to the note with which a search begins, if a newer version would add defaults to
// the target. It leaves out those that the harness has overridden.
func Advise(note string, isCluster bool, overridden map[Default]bool) string {
	var lacking []string
	for _, r := range table {
		if !r.On() && !overridden[r.Default] && (isCluster || r.anyTarget) {
			lacking = append(lacking, r.words)
		}
	}
	if len(lacking) == 0 || Required == "" {
		return note
	}
	if note != "" {
		note += "\n"
	}
	return note + "go.mod requires runtime " + Required + ", whose defaults apply; a newer version adds " + strings.Join(lacking, ", ") +
		" (run go get github.com/ijongo/ijongo/runtime@latest)"
}
