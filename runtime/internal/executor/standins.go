package executor

import (
	"sort"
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
var quotas = map[int]int{4: 40, 16: 60, 64: 80, 256: 90, 1024: maxStandIns}

const maxStandIns = 100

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
	if s.records[function].chosen || len(s.chosen) == maxStandIns {
		return false
	}
	s.records[function].chosen, s.chosen = true, append(s.chosen, function)
	return true
}
