package report

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestViewLinesClaimNoMoreThanWasCompared(t *testing.T) {
	methods, fields := []string{"Get"}, []string{"Entry.Key", "Entry.Value"}
	for want, v := range map[string]wire.Views{
		"views compare 2 fields of 1 method: Get":                   {Methods: methods, Fields: fields},
		"views compare only a part of the answers of 1 method: Get": {Methods: methods, Fields: fields, Partial: true},
		"views have compared no data":                               {Methods: methods},
	} {
		v.Runs = 1
		if got := viewLines(&wire.Workloads{Views: &v}, 1)[1]; !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
