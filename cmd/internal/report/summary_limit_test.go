package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

func TestCommentsFitWithTheFailuresFirst(t *testing.T) {
	var all []*fuzzing.Tally
	comments := map[*fuzzing.Tally]string{}
	for i := range 10 {
		fn := new(fuzzing.Tally)
		fn.Target, fn.Runs = fmt.Sprint("Fuzz", i), 1
		all, comments[fn] = append(all, fn), strings.Repeat("x", 20000)+"\n"
	}
	last := all[len(all)-1]
	last.Verdict, last.Failures = verdict.Failed, []string{"lost"}
	text := Comments(all, false, comments)
	if len(text) > doc.MaxIssue || !strings.Contains(text, "## `Fuzz9`") || !strings.Contains(text, "The reports of 7 fuzz functions are left out") {
		t.Errorf("got %d bytes:\n%s", len(text), strings.ReplaceAll(text, "xx", ""))
	}
}
