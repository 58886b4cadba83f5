package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestStatusWrapsItsLists(t *testing.T) {
	text := Status(&folder.Status{Progress: &progress.Progress{Arms: slices.Repeat([]wire.Arm{{Name: "scatter"}}, 20)}})
	wide := func(line string) bool { return len(line) > doc.ScreenColumns }
	if strings.Count(text, "scatter 0 % (0 finds)") != 20 || slices.ContainsFunc(strings.Split(text, "\n"), wide) {
		t.Errorf("got\n%s", text)
	}
}
