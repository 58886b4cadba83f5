//go:build go1.27

package trial

import (
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// causes has the faults that cause each event, at their beginning or their end. The plainest comes first.
var causes = map[probe.ID][]scenario.Verb{
	probe.PlaceCrash:     {scenario.Kill, scenario.Stop, scenario.PowerCut},
	probe.PlacePowerCut:  {scenario.PowerCut},
	probe.PlaceStart:     {scenario.Kill, scenario.Stop, scenario.PowerCut},
	probe.PlacePartition: {scenario.Partition},
	probe.PlaceHeal:      {scenario.Partition},
}

// Causes returns the faults that cause the event of a stage, the plainest first. It returns none for a stage in the
// code, a request or an answer.
func Causes(s probe.Stage) []scenario.Verb { return causes[s.Place] }

// NamesFault reports whether a stage is the beginning or the end of a fault.
func NamesFault(s probe.Stage) bool { return Causes(s) != nil }

// EndsFault reports whether a stage is the end of a fault, as "heal on n" is.
func EndsFault(s probe.Stage) bool { return s.Place == probe.PlaceStart || s.Place == probe.PlaceHeal }
