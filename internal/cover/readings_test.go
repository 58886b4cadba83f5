package cover

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestMergeReadings(t *testing.T) {
	side := func(record string, rank uint64, values ...string) Side {
		return Side{record, &Profile{Readings: []wire.Reading{{Verb: "min", Key: "lag", Record: record, Rank: rank}, {Verb: "set", Key: "term", Values: values}}}}
	}
	first := side("5", 1, "2", "10")
	sum, _ := Merge(first, side("3", 3, "9", "10"), side("4", 2), side("", 0))
	if len(sum.Readings) != 2 || sum.Readings[0].Describe(0) != "record 3" || sum.Readings[1].Describe(0) != "3 values: 2, 9, 10" {
		t.Errorf("got %+v", sum.Readings)
	}
	if got := first.Readings[1].Describe(0); got != "2 values: 2, 10" {
		t.Errorf("the merge has changed a side to %s", got)
	}
}
