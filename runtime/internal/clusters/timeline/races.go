//go:build go1.27

package timeline

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A RaceJudge says what a timeline has in place of a report of the race detector, and whether that
// fails the run. The record says on which machine it was made, and when.
type RaceJudge func(crash.Race, *abi.Record) (text string, fails bool)

// JudgeRaces returns the output of a run with one record for each race of the servers. It ends
// with the first that fails the run.
func JudgeRaces(output []byte, judge RaceJudge) (judged []byte) {
	var reported []crash.Race
	over := false
	Frames(output, func(text string) {
		if !over {
			races, rest := crash.Races(text)
			reported, judged = append(reported, races...), append(judged, rest...)
		}
	}, func(r *abi.Record, name, text string) {
		if r.Kind != abi.RecordRace {
			if !over {
				judged = appendRecord(judged, *r, name, text)
			}
			return
		}
		for _, race := range reported {
			if over || race.Own() {
				continue
			}
			r.Kind = abi.RecordSaid
			if text, over = judge(race, r); over {
				r.Kind = abi.RecordViolation
			}
			judged = appendRecord(judged, *r, "", text)
		}
		reported = nil
	})
	return judged
}

func appendRecord(output []byte, r abi.Record, name, text string) []byte {
	r.NameSize, r.TextSize = uint16(len(name)), uint32(len(text))
	output = append(output, control.BytesOf(&r)...)
	return append(append(output, name...), text...)
}
