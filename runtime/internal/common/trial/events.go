//go:build go1.27

package trial

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// causes has the faults that cause each event, at their beginning or their end. The plainest comes first.
var causes = map[ijon.ID][]scenario.Verb{
	ijon.PlaceCrash:     {scenario.Kill, scenario.Stop, scenario.PowerCut},
	ijon.PlacePowerCut:  {scenario.PowerCut},
	ijon.PlaceStart:     {scenario.Kill, scenario.Stop, scenario.PowerCut},
	ijon.PlacePartition: {scenario.Partition},
	ijon.PlaceHeal:      {scenario.Partition},
}

// Causes returns the faults that cause the event of a stage, the plainest first. It returns none for a stage in the
// code, a request or an answer.
func Causes(s ijon.Stage) []scenario.Verb { return causes[s.Place] }

// NamesFault reports whether a stage is the beginning or the end of a fault.
func NamesFault(s ijon.Stage) bool { return Causes(s) != nil }

// EndsFault reports whether a stage is the end of a fault, as "heal on n" is.
func EndsFault(s ijon.Stage) bool { return s.Place == ijon.PlaceStart || s.Place == ijon.PlaceHeal }
