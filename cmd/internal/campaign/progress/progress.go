package progress

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/tested"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Progress is the state of a campaign. Workers share their finds, so Corpus, Values,
// Cells and Edges are the largest count of a worker and not the sum.
type Progress struct {
	Elapsed     time.Duration
	Workers     int // now running
	Runs        uint64
	PerSec      uint64 // runs a second since the last Progress
	Events      uint64
	Corpus      int
	Values      int
	Cells       int
	Edges       int
	Bins        int            // covered, also by earlier campaigns in the directory
	Wanted      int            // bins to cover
	Before      time.Duration  `json:",omitempty"` // time of earlier campaigns in the folder
	Groups      []Group        `json:",omitempty"` // bins covered, by covergroup
	Best        []Best         `json:",omitempty"`
	Length      int            // tuned length of random schedules, in events
	Arms        []wire.Arm     `json:",omitempty"`
	Mutators    []wire.Arm     `json:",omitempty"`
	Checked     uint64         // candidates for the corpus that were run twice
	Equal       uint64         // those that gave the same feedback again
	Unstable    []string       `json:",omitempty"` // annotations and counters that differed when they did not
	Hazards     []string       `json:",omitempty"` // positions of code that has run and may not be deterministic; see rewrite.Cause
	Muted       []string       `json:",omitempty"` // annotations that are new too often, so that they no longer guide
	Skipped     []Skipped      `json:",omitempty"` // annotations whose expression panicked
	Forgotten   []string       `json:",omitempty"` // covergroups with more instances than the runtime remembers
	Channels    []wire.Channel `json:",omitempty"`
	KeptFor     []string       `json:",omitempty"` // a few of the annotations for which the last input was kept
	Restarts    int            // of processes that died
	Renewed     int            `json:",omitempty"` // processes that were replaced because they held too much memory
	Failures    int
	Known       uint64          `json:",omitempty"` // runs whose failure does not count
	Costly      uint64          `json:",omitempty"` // runs that did many times the usual work
	Steps       uint64          `json:",omitempty"` // of a cluster's scenarios that the search has drawn
	IdleSteps   uint64          `json:",omitempty"` // those that had no effect, but for windows
	LeftOut     string          `json:",omitempty"` // why the first stored scenario that was not run was not
	Unsimulated string          `json:",omitempty"` // the first thing that a machine has asked for in vain: a system call of C, or a variable of the host
	Confirming  string          `json:",omitempty"` // the failing run that is being confirmed, such as "run 2"
	Shrinking   string          `json:",omitempty"` // how far the shrinking of a failure has got, in words
	Ascribed    []Ascription    `json:",omitempty"` // failing runs of a cluster that have the cause of a failure or known scenario
	Unexamined  uint64          `json:",omitempty"` // those whose cause has not been found
	Aside       []Aside         `json:",omitempty"` // failing runs that are no failures, nor ascribed to one
	AFL         *Instances      `json:",omitempty"` // if afl-fuzz searches; Edges are then bytes of its map
	Steering    *wire.Steering  `json:",omitempty"` // of a simulated cluster, or of nodes
	Workloads   *wire.Workloads `json:",omitempty"` // its operations, and its runs that were not decided
	Account     *wire.Account   `json:",omitempty"` // what it has tested, and where the CPU time has gone; nil if afl-fuzz searches
	LastFind    time.Duration   // elapsed at the last find

	// Crosses has the totals of each automatic cross, with what earlier campaigns in the directory have hit.
	// Bins and Wanted do not count their bins.
	Crosses []cover.CrossTotal `json:",omitempty"`
	Sweep   *Sweep             `json:",omitempty"` // of a cluster's search without a goal

	Goal        string          `json:",omitempty"` // of the search; only what is new for it is a find
	LastFindRun uint64          `json:",omitempty"` // how many runs had been made at the last find
	LateFinds   int             `json:",omitempty"` // finds in the last quarter of the runs
	Growth      *Growth         `json:",omitempty"` // of bytes or nodes, unless afl-fuzz searches
	Random      bool            `json:",omitempty"` // feedback has guided no run of bytes or nodes yet, so no input has been kept
	Tested      *tested.Summary `json:",omitempty"`

	// Answers has one for each suspicion, or with a goal for each part of that.
	Answers []answer.Answer `json:",omitempty"`

	// Verdict is passed, failed or inconclusive, or pending until the search has ended or found a failure.
	// It follows from Runs, Failures, Answers and the counts below.
	Verdict string `json:",omitempty"`
	verdict.Gaps
	Unaccounted uint64   `json:",omitempty"` // failing runs that are neither reported nor accepted
	Untested    int      `json:",omitempty"` // operations, checks and scenarios that have tested nothing
	Doubts      []string `json:",omitempty"` // why it is inconclusive, and what to change
	Unchecked   bool     `json:",omitempty"` // the cluster has no clients and no checks

	// Unmatched are the known patterns that have matched no failure. Only the last report has them.
	Unmatched []string `json:",omitempty"`
}

// Instances sums up the statistics of the instances of AFL++ in a campaign.
type Instances struct {
	Stability float64 `json:",omitempty"` // the lowest share of the map that is the same in a second run; 0 if it is not known yet
	Cycles    uint64  // of the queue of the main one
	Imported  int     // inputs from other queues
	Crashes   int     // inputs saved since they started
	Hangs     int
}

// Brief returns the part of p for stats.jsonl, with or without the long lists of methods and states.
func (p Progress) Brief(lists bool) *Progress {
	p.Mutators = nil
	if !lists {
		p.Answers = answer.Brief(p.Answers)
	}
	if p.Account != nil && !lists {
		short := *p.Account
		short.Calls, p.Account = nil, &short
	}
	if p.Steering != nil && !lists {
		totals := *p.Steering
		totals.Topics, totals.Operations, totals.Settings, p.Steering = nil, nil, nil, &totals
	}
	return &p
}

// A Group says how many bins of a covergroup are covered. The group without a name has
// the properties.
type Group struct {
	Name            string `json:",omitempty"`
	Covered, Wanted int
}

// Title returns what a report calls the group.
func (g Group) Title() string { return cmp.Or(g.Name, "properties") }

// NewIn returns how much was new in each channel.
func (p Progress) NewIn() string {
	var list []string
	for _, c := range p.Channels {
		list = append(list, fmt.Sprintf("%s %d", c.Name, c.Finds))
	}
	return strings.Join(list, ", ")
}

// Skipped says how many visits of an annotation were skipped because its expression
// panicked.
type Skipped struct {
	Verb, Name string
	Visits     uint64
}

func (s Skipped) String() string { return fmt.Sprintf("%s %s (%d)", s.Verb, s.Name, s.Visits) }

// Strings returns the elements as text.
func Strings(list []Skipped) []string {
	return ordered.Map(list, Skipped.String)
}

// Best is the best value of a max-like annotation.
type Best struct{ Verb, Name, Value string }

// Undecided returns the number of runs in which the check of a workload could not tell.
func (p Progress) Undecided() uint64 {
	if p.Workloads == nil {
		return 0
	}
	return p.Workloads.Undecided
}

// Steady returns the share of inputs that gave the same feedback a second time.
func (p Progress) Steady() float64 {
	if p.Checked == 0 {
		return 1
	}
	return float64(p.Equal) / float64(p.Checked)
}

// Growth says when the search of bytes or nodes has reached an edge, a bin or a value that no search in its directory
// had reached. With a goal, only the bins and values of the goal count.
//
// Growth differs from a [Find], which is an input that the search keeps. The first random runs reach new code but are
// not kept, and a later input may be kept although it only takes a loop more often.
type Growth struct {
	Run       uint64        // the last run that has reached something new, or 0
	When      time.Duration // elapsed at that run
	What      string        `json:",omitempty"` // one thing that was new in that run
	Late      int           // the number of such runs in the last quarter of all runs
	RecordRun uint64        `json:",omitempty"` // the last run that has improved the record of an annotation such as max
}

// An Ascription counts the failing runs that have the cause of an earlier one.
type Ascription struct {
	To    string // the name of a failure, or the path of a known scenario
	Known bool   `json:",omitempty"`
	Runs  uint64
}

// InLastQuarter returns how many of the run numbers, which are sorted, are in the last quarter of all runs.
func InLastQuarter(runs []uint64, all uint64) int {
	early, _ := slices.BinarySearch(runs, FirstLateRun(all))
	return len(runs) - early
}

// FirstLateRun returns the number of the first run in the last quarter of all runs.
func FirstLateRun(all uint64) uint64 { return all - all/4 + 1 }
