//go:build go1.27

package probe

import "strings"

// BlockProbe begins the name of a cover that counts the runs which get to the end of a changed block. It has the goal
// [ChangeGoal] and only observes, and its Doc names the block. A block of several statements has a second probe at its
// beginning, whose name is that of the first with BlockBegins.
const (
	BlockProbe  = "changed block "
	BlockBegins = " begins"
)

// IsProbe reports whether the annotation is the probe of a changed block.
func (a *Annotation) IsProbe() bool {
	return a.Goal == ChangeGoal && strings.HasPrefix(a.Name, BlockProbe)
}

// Faults counts the faults of a run, and notes which probes it passes between them. The processes of a run share it.
type Faults struct {
	Count uint16 // so far

	before [maxIDs]uint16 // by probe: the faults before its first visit that came after one
}

// faults is nil in an engine without faults.
var faults *Faults

// CountFaults makes the probes of this process note their visits in f.
func (Run) CountFaults(f *Faults) { faults = f }

// Reset prepares for another run.
func (f *Faults) Reset() {
	clear(f.before[:len(injected.Annotations)])
	f.Count = 0
}

// Surround reports whether the run has had a fault before and after a visit of a probe.
func (f *Faults) Surround(probe ID) bool { return 0 < f.before[probe] && f.before[probe] < f.Count }

//go:norace
func noteAmongFaults(id ID) {
	if f := faults; f != nil && f.before[id] == 0 {
		f.before[id] = f.Count
	}
}
