//go:build go1.27

// Package wire is the protocol between a campaign and its target processes.
//
// A target is a test binary, started with -test.run=^FuzzXxx$ and the
// variable [EnvConfig] in its environment. It answers on file descriptor 3
// with one JSON [Message] a line; descriptor 4 is the other direction: in
// mode serve [Request] lines, in every mode its end means stop, so that no
// target outlives its campaign. Standard output and error belong to the code
// under test.
//
// The run in progress is in a small file that both sides map ([Shared]): a
// target that dies or hangs leaves there the input that did it. What all runs
// have covered is in another one ([Coverage], descriptor 5), so that counting
// costs no message.
//
// The tag "sum" of a field says how the reports of several runs or processes add up; see package
// runtime/internal/common/counts.
package wire

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// EnvConfig names the environment variable that holds a Config as JSON. A
// test binary without it is an ordinary test binary.
const EnvConfig = draw.EnvConfig

// EnvKnown names the environment variable with a regular expression for failures that are
// known. Those of annotations and of a simulated cluster do not end the run.
const EnvKnown = "IJONGO_KNOWN"

// EnvKnownFails names the environment variable that, if not empty, lets a requested run fail at its end if it has gone
// past a failure of [EnvKnown]. The pattern then only keeps that failure from hiding a later one.
const EnvKnownFails = "IJONGO_KNOWN_FAILS"

// EnvSet names the environment variable with the settings of a cluster that no search is to
// draw: a line NAME=VALUE for each.
const EnvSet = "IJONGO_SET"

// The file descriptors of a target process.
const (
	OutFD = 3 // target to campaign: Message lines
	InFD  = 4 // campaign to target: Request lines; closed to stop
	CovFD = 5 // file of Coverage, in mode search with a Cover
)

// A Mode is what a target process does.
type Mode string

const (
	// Describe collects the seeds of f.Add and testdata, answers one
	// Description and ends.
	Describe Mode = "describe"
	// Search is a whole engine: pick, mutate, run, compare, until it has to
	// stop or Execs or Events are used up. It answers Stats, Find and Failure messages.
	Search Mode = "search"
	// Serve runs each Request and answers one Outcome.
	Serve Mode = "serve"
)

// Config is what a target process is to do.
type Config struct {
	Mode        Mode
	Target      string // FuzzXxx
	Shared      string // path of the Shared file; empty in mode describe
	Corpus      string // folder of queues of corpus entries, see package corpus: all are read, also while searching
	Queue       string // name of the own queue in it, to which finds are added
	Seed        uint64
	Worker      int           // index of this worker
	Workers     int           // how many there are
	Restarts    int           // how often this worker has been restarted
	Execs       uint64        // runs to make; 0 is no limit
	Events      uint64        // schedule records to play, the last run whole; 0 is no limit
	Length      int           // of random inputs, in events or bytes; 0 is self-tuned
	Feedback    []string      // channels out of edges, set, max, bins, archive, and pairs; empty for random search, but see NoFeedback
	Timeout     time.Duration `json:",omitempty"` // after which the caller ends a run; 0 is none
	Goal        string        // objective; empty for everything
	MaxLen      int           // longest input in bytes
	MemLimit    int64         `json:",omitempty"` // of the process, in bytes; 0 is no limit
	AtOnce      bool          `json:",omitempty"` // feedback guides from the first run on, without random ones before
	Without     string        `json:",omitempty"` // the mutators and rules that the search of a cluster or of nodes leaves out, with commas between them
	KeepOn      bool          // continue after a failure
	Which       Which         // failures count
	NoSnapshots bool          `json:",omitempty"` // replay every run from its start
	Cover       *Size         `json:",omitempty"` // of the Coverage to count in, if there is one

	SnapshotMemory int64 `json:",omitempty"` // of a simulated cluster, in bytes; 0 is DefaultSnapshotMemory

	BeforeSearch bool `json:",omitempty"` // in mode describe: a search with this Goal and Without follows

	Mutant int `json:",omitempty"` // in all runs; see probe.Mutants.On

	// Masks is the text of the [MasksFile] in UTF-8 and in the current format, or "" if that is what the file has.
	Masks string `json:",omitempty"`

	// KnownPatterns are the alternatives of Which.Known. The first failure that each matches is sent as an example.
	KnownPatterns []string `json:",omitempty"`

	Near          NearConfig
	Steer         SteerMode `json:",omitempty"` // of a simulated cluster, or of nodes
	Profile       string    `json:",omitempty"` // the path of the coverage so far, whose crosses say what the sweep has done
	Edited        []string  `json:",omitempty"` // the sweep begins with these places and gaps, and with these functions, as PACKAGE.NAME
	Shard, Shards int       `json:",omitempty"` // this campaign is one of several that share a corpus, and draws other runs than they
}

// A Message is one line from a target; one field is set.
type Message struct {
	Description *Description `json:",omitempty"`
	Stats       *Stats       `json:",omitempty"`
	Find        *Find        `json:",omitempty"`
	Covered     *Covered     `json:",omitempty"`
	Gain        *Gain        `json:",omitempty"`
	Failure     *Outcome     `json:",omitempty"` // a failing run of the search, with Input
	Run         uint64       `json:",omitempty"` // with Failure: its number among the runs of the process, from 1
	Aside       *Aside       `json:",omitempty"` // failing runs of the search that are no failures, since the last such message
	Crosses     *[]Cross     `json:",omitempty"` // the bins that have changed since the last such message, with the counts that they have gained
	Reach       *MutantReach `json:",omitempty"` // in a build with mutants, none of which is on
	Funnels     *Funnels     `json:",omitempty"` // of the runs since the last such message
	Outcome     *Outcome     `json:",omitempty"` // answer to a Request
	Stopped     *Stopped     `json:",omitempty"` // before that, if the Request has a Stop
	Spent       *Spent       `json:",omitempty"` // until then, with Stats, Failure, Crosses and first hits of bins
	Statement   *Statement   `json:",omitempty"` // for the account; a message with one has nothing else
	Error       string       `json:",omitempty"` // the target cannot continue
	InCorpus    bool         `json:",omitempty"` // with Error: the corpus cannot be read or written, as on a full disk
}

// Spent is what a search has cost. It is for measurements and decides nothing.
type Spent struct {
	Events uint64        // schedule records played
	CPU    time.Duration // of the process, and of those that it has started and that have ended
	Since  *Runs         `json:",omitempty"` // since the last Spent of the process
}

// A Description is what a campaign needs to know of a target.
type Description struct {
	Args             []string           // parameter types of the fuzz function after *testing.T
	Seeds            [][]byte           // f.Add and testdata/fuzz, in the flat form of package args
	Counters         int                // edge counters
	Annotations      []probe.Annotation // indexed by ID
	Items            []probe.Item       // what has bins, in the order of the bins
	Readings         []Reading          `json:",omitempty"` // of bytes or nodes, all empty
	Early            []int              `json:",omitempty"` // the counters of bytes or nodes that were hit before the first run
	Draws            bool               `json:",omitempty"` // the code takes random numbers, map orders or the time from its input
	Module, Manifest string             // path of the main module, and the hash of the copy's manifest.json
	Servers          []string           `json:",omitempty"` // the packages of the code under test

	Places map[string][]probe.ID `json:",omitempty"` // of the stages of each suspicion, by its key

	Layout
}

// Stats is the state of a worker, sent about ten times a second and at the end.
type Stats struct {
	Execs     uint64 // runs of this process
	Events    uint64 // schedule records played
	Corpus    int    `sum:"max"` // entries
	Edges     int    `sum:"max"` // edges ever hit
	Values    int    `sum:"max"` // cells of set and inc ever hit
	Cells     int    `sum:"max"` // archive cells
	Best      []Best // best value of each max-like annotation, without by classes
	Arms      []Arm
	Mutators  []Arm    // ways of changing an input; a run counts for all that have made it
	Length    int      `sum:"max"` // self-tuned length of random schedules, in events
	Checked   uint64   // candidates for the corpus that were run a second time
	Equal     uint64   // and of those, how many gave the same feedback again
	Unstable  []string // annotations and counters that differed, most frequent first
	Hazards   []string `json:",omitempty"` // positions of code that has run and may not be deterministic
	Muted     []string // annotations that admit too much and only observe, by name
	Skipped   []Skip   // annotations whose expression has panicked
	Forgotten []int    `json:",omitempty"` // items that depend on instances, of which some were forgotten
	Channels  []Channel
	Known     uint64 `json:",omitempty"` // runs whose failure does not count
	verdict.Gaps
	Costly      uint64     `json:",omitempty"` // runs that did many times the usual work
	Steps       uint64     `json:",omitempty"` // of a cluster's scenarios that the search has drawn
	IdleSteps   uint64     `json:",omitempty"` // those that had no effect, but for windows
	LeftOut     string     `json:",omitempty"` // why the first stored scenario that was not run was not
	Unsimulated string     `json:",omitempty"` // the first thing that a machine has asked for in vain: a system call of C, or a variable of the host
	Workloads   *Workloads `json:",omitempty"` // of a simulated cluster
	Untested    bool       `json:",omitempty"` // every run was skipped
	Random      bool       `json:",omitempty"` // feedback has guided no run of bytes or nodes yet
	Held        int64      `json:",omitempty"` // the process exits because it retains this many bytes between runs
	LeftFiles   bool       `json:",omitempty"` // the worker ends because its runs have left too many files open; another one goes on
	Why         *Why       `json:",omitempty"` // every few seconds, and at the end
	Steering    *Steering  `json:",omitempty"` // of a simulated cluster
	Done        bool       // last message of this process: Execs used up or stopped
}

// A Channel is a kind of feedback and how many elements were new in it.
type Channel struct {
	Name  string `sum:"key"`
	Finds uint64
}

// Why attributes this process's results to annotations. An input kept for several
// counts for each.
type Why struct {
	Cost    float64 // of all runs, in events or bytes and a constant for each run
	Finds   uint64  // inputs that were kept
	Sampled uint64  // runs whose visits were counted
	Yields  []Yield
}

// A Yield is the contribution of an annotation, an item, or all edge counters
// together.
type Yield struct {
	Verb     string `sum:"key"` // "edges" are the counters
	Name     string `json:",omitempty" sum:"key"`
	Expr     string `json:",omitempty"` // if it is not in the name
	Pos      string `json:",omitempty" sum:"key"`
	Admitted uint64 // inputs kept for it, in the corpus or the archive
	Known    uint64 `json:",omitempty" sum:"max"` // inputs found in the folder that it was a reason for
	Led      uint64 // finds made from such an input
	Gained   uint64 `json:",omitempty"` // runs of bytes or nodes with a new edge or bin, of which such an input is an ancestor
	Failures uint64 // kinds of failures of which such an input is an ancestor
	Runs     uint64 // made from such an input
	Cost     float64
	Visits   uint64 `json:",omitempty"`           // in the sampled runs; those of max and its like are not counted
	Values   int    `json:",omitempty" sum:"max"` // distinct ones of a set
	Unstable uint64 `json:",omitempty"`           // second runs in which it differed
	Seen     bool   `json:",omitempty"`           // some run, sampled or not, has visited it
	Muted    bool   `json:",omitempty"`           // it was new too often and only observes
	Observe  bool   `json:",omitempty" sum:"all"` // it only observes: the user wants it so, or its channel does not guide
}

// A Skip counts the visits to an annotation in which its expression panicked.
type Skip struct {
	ID     int32 `sum:"key"`
	Visits uint64
}

// Best is the best value of a max-like annotation.
type Best struct {
	ID    int32
	Value string
}

// An Arm is a strategy for generating inputs, and its results. In the search of a cluster it is a mutator.
type Arm struct {
	Name  string  `sum:"key"`
	Share float64 // of the cost, now
	Execs uint64
	Finds uint64
}

// A Find is an entry that has been added to the corpus.
type Find struct {
	For  []string `json:",omitempty"` // annotations, at most a few
	Runs uint64   // of this process until then
}

// Covered is what a run of an input covers: one that has been added to the
// corpus or was there, or one that has hit bins that this worker has claimed.
type Covered struct {
	Name  string   // of the input, as package corpus has it
	Bins  []uint32 // in rising order
	Runs  uint64   // of this process until then
	First []uint32 `json:",omitempty"` // of those, the ones that no run had hit before
	Input []byte   `json:",omitempty"` // with First
}

// A Request asks for one run.
type Request struct {
	Input []byte
	Trace bool // answer the timeline
	Touch bool // answer what the run touches

	// Census asks a simulated cluster for the states that the run visits, and for its scenario.
	Census bool `json:",omitempty"`

	// Read asks a simulated cluster only for the scenario of the input, without a run.
	//
	// A harness of nodes answers with the text in Played.Scenario, which has the lines test, seed, set and
	// without, and the steps. Outcome.Input is the header of a byte input with those settings. A text with a mistake
	// gives only Played.Refused. EnvSet overrides the settings of bytes, but never a line of a text.
	Read bool `json:",omitempty"`

	// Redraw asks a harness of nodes for a new run of about so many steps, with the settings and the kinds of step of
	// the scenario in Input. Each repetition of a request gives another run. Outcome.Input is its scenario, if it
	// fails or the request has Touch.
	Redraw int `json:",omitempty"`

	// Seek is like Redraw for a run of the search for this goal. The first run of that search is the scenario in Input.
	Seek string `json:",omitempty"`

	// Patience shortens the time for which the triggers of a scenario of nodes wait, by the index of their steps.
	Patience map[int]time.Duration `json:",omitempty"`

	// Spans, with Trace, asks a simulated cluster for its faults and operations, and for all its records.
	Spans bool `json:",omitempty"`

	// Journal, without Trace, asks a simulated cluster where its bytes go.
	Journal bool `json:",omitempty"`

	Shortcut *Shortcut `json:",omitempty"` // nil is a run from the start

	Experiment *Experiment `json:",omitempty"` // of a Shortcut, only Recovery applies then

	Stop *Stop `json:",omitempty"` // for a debugger
}

// Draws reports whether a request asks for a run that the harness chooses.
func (r *Request) Draws() bool { return r.Redraw > 0 || r.Seek != "" }

// An Ending says whether a run has failed, and how.
type Ending string

const (
	OK       Ending = ""
	Failed   Ending = "failed"   // t.Fail or its like
	Panic    Ending = "panic"    // on the goroutine of the run
	Violated Ending = "violated" // a check named by probe.Violated or always
	Crash    Ending = "crash"    // the process died
	Exit     Ending = "exit"     // the process ended with os.Exit
	Hang     Ending = "hang"     // longer than the timeout
	Memory   Ending = "memory"   // more than the limit
)

// Touched is the feedback of a run in every channel. The numbers are stable across the
// processes of one build.
type Touched struct {
	Features []uint64 // edges and cells with the class of their count, pairs and bins
	Slots    []Reach  // max slots
	Bins     []uint32 // by their numbers
	Edges    []uint32 `json:",omitempty"` // the numbers of their counters, in order

	Visited []probe.ID    `json:",omitempty"` // the annotations that have left a value or a record
	Class   verdict.Class `json:",omitempty"` // how the run counts for a goal, unless it has failed

	Chronicle *Chronicle `json:",omitempty"` // of nodes or a cluster with goals
}

// A Reach is the value that a run reached in a max slot.
type Reach struct{ Slot, Value uint64 }

// An Outcome is the result of one run.
type Outcome struct {
	Ending   Ending   `json:"Fault"`
	Key      string   // groups failures: the oracle and the state, or the kind and place of the fault
	Former   string   `json:",omitempty"`       // the key under which this failure may be stored, if that is another
	Check    string   `json:"Oracle,omitempty"` // the one that was violated
	State    string   `json:",omitempty"`       // in which it was, if the harness names one; the key has it too
	Text     string   // for display: oracle, panic value and stack
	Facts    *Facts   `json:",omitempty"` // nil if only the text is known
	Input    []byte   `json:",omitempty"`
	Events   uint32   // events played
	Hash     uint64   // of the whole feedback: equal runs have equal hashes
	Timeline []string `json:",omitempty"`
	Narrated []Record `json:",omitempty"` // what the rows of Timeline stand for, unless Played has that; see [Outcome.Records]
	Touched  *Touched `json:",omitempty"` // in answer to a Request that wants it
	LastBins []uint32 `json:"-"`          // that a run of bytes or nodes had hit when it ended its process
	Skipped  bool     // t.Skip
	Played   *Played  `json:",omitempty"` // of a simulated cluster or of nodes; in a search, only what does not depend on the run

	Unchecked string `json:",omitempty"` // why the run is not decided, if a check has had to forget something

	UsedClock bool `json:",omitempty"` // in answer to a Request: the code has used the clock that follows from its input

	RecoveryHasAsked bool `json:",omitempty"` // in answer to a Request: nodes have had a request that is no step of the input
}

// Workloads returns the report that says whether the run is decided, or nil. A plain fuzz function has one only if the
// run is not.
func (o *Outcome) Workloads() *Workloads {
	switch {
	case o.Played != nil:
		return o.Played.Workloads
	case o.Unchecked != "":
		return &Workloads{Undecided: 1, Why: o.Unchecked}
	}
	return nil
}

// FailsWith reports whether the run has failed, and with this key.
func (o *Outcome) FailsWith(key string) bool {
	return o.Ending != OK && (o.Key == key || o.Former != "" && o.Former == key || refines(o.Key, key))
}

// FormerText returns the text with the former key, which a stored scenario may expect.
func (o *Outcome) FormerText() string {
	if o.Former == "" {
		return o.Text
	}
	return strings.Replace(o.Text, o.Key, o.Former, 1)
}

// Encode marshals v as one line.
func Encode(v any) ([]byte, error) {
	b, err := json.Marshal(v)
	return append(b, '\n'), err
}
