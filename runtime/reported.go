//go:build go1.26

package ijon

// reported is the value that is being passed on. A closure would be an allocation, which the run notices.
var reported struct {
	to   func(name, value string)
	id   ID
	hash uint64
	bin  uint32
}

// OnValue makes each visit of a set, inc, state or point call f, with the value as a timeline has it.
// Unlike an [Observer] that does not change the run. It is for a simulator that runs one goroutine
// at a time, while there is a [Trace]. A nil f ends it.
func (Run) OnValue(f func(name, value string)) { reported.to = f }

func reportValue(id ID, hash uint64) {
	if raceEnabled {
		defer Hide()()
	}
	reported.id, reported.hash = id, hash
	aside(func() {
		if a := describe(reported.id); a.Goal != ChangeGoal {
			reported.to(a.Name, valuesOf(reported.hash))
		}
	})
}

func (g *Group) reportPoints(bins []int) {
	if raceEnabled {
		defer Hide()()
	}
	for i, p := range g.points {
		if c := p[bins[i]+beforeBins]; c != noBin {
			reported.bin = uint32(c &^ neverBin)
			aside(func() {
				if item, bin := program.find(reported.bin); bin.Kind != Info {
					reported.to(item.Title(), bin.Name)
				}
			})
		}
	}
}
