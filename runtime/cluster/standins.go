package cluster

import (
	"sort"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// standIns chooses the functions whose entries steer the search of a program without annotations.
// Random runs count the entries of all; the machines report only those of the chosen.
type standIns struct {
	runs    int
	records []entryRecord // by function
	chosen  []int
}

// An entryRecord is how often the runs so far have entered a function.
type entryRecord struct {
	entries int
	history uint64 // a hash of its counts: functions that have the same one probably call each other
	chosen  bool
}

// quotas says how many functions are chosen after so many runs. The later ones are for those
// that few runs reach.
var quotas = map[int]int{4: 40, 16: 60, 64: 80, 256: 90, 1024: mostStandIns}

const mostStandIns = 100

func newStandIns(functions int) *standIns { return &standIns{records: make([]entryRecord, functions)} }

// learn takes the counts of a run, and returns the functions that are chosen now.
func (s *standIns) learn(counts []uint8) []int {
	for f := range s.records {
		r := &s.records[f]
		r.entries, r.history = r.entries+int(counts[f]), (r.history+1+uint64(counts[f]))*0x9e3779b97f4a7c15
	}
	s.runs++
	before, quota := len(s.chosen), quotas[s.runs]
	if before < quota {
		for _, f := range s.ranking() {
			if len(s.chosen) < quota {
				s.choose(f)
			}
		}
	}
	return s.chosen[before:]
}

// ranking returns the functions that were entered and are not chosen, the rarest first. Those
// with the history of an earlier one come last.
func (s *standIns) ranking() []int {
	var entered, first, alike []int
	seen := map[uint64]bool{}
	for f, r := range s.records {
		if r.chosen {
			seen[r.history] = true
		} else if r.entries > 0 {
			entered = append(entered, f)
		}
	}
	sort.SliceStable(entered, func(i, j int) bool { return s.records[entered[i]].entries < s.records[entered[j]].entries })
	for _, f := range entered {
		if history := s.records[f].history; seen[history] {
			alike = append(alike, f)
		} else {
			first, seen[history] = append(first, f), true
		}
	}
	return append(first, alike...)
}

// choose reports whether it has added a function.
func (s *standIns) choose(function int) bool {
	if s.records[function].chosen || len(s.chosen) == mostStandIns {
		return false
	}
	s.records[function].chosen, s.chosen = true, append(s.chosen, function)
	return true
}

// functionOf returns the index of the function whose entry a state is, or -1. A census names
// it as a visit does.
func functionOf(s scenario.State) int {
	switch {
	case s.Value != "":
		return -1
	case s.Kind == scenario.Func:
		return index(ijon.Functions(), ijon.FuncPrefix+s.Name)
	}
	return index(ijon.Functions(), s.Name)
}

// hear makes the machines report the functions that the script waits for, and some others.
func (d *desk) hear(functions []int) {
	for _, f := range functions {
		d.entries.Heard[f] = true
	}
	for i := range d.script.steps[:d.script.length] {
		if f := d.script.steps[i].function; f > 0 {
			d.entries.Heard[f-1] = true
		}
	}
}

// forgetEntries clears what an earlier run has left.
func (d *desk) forgetEntries() {
	for f := range ijon.Functions() {
		d.entries.Counts[f], d.entries.Heard[f] = 0, false
	}
}
