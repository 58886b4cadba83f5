//go:build go1.27

package fault

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the manual's table of actions")

const manual = "../../../../docs/reference/scenarios.md"

var actionTable = regexp.MustCompile(`(?m)^\| action \| effect \|\n(\|.*\n)+`)

func TestManual(t *testing.T) {
	if _, err := os.Stat("../../../../go.work"); err != nil {
		t.Skip("the manual is in the repository, and not in this module")
	}
	table := "| action | effect |\n|---|---|\n"
	for _, m := range Actions {
		action, effect := "`"+m.Example+"`", m.Effect
		if m.Alias != "" {
			action += ", `" + m.Alias + "`"
		}
		if m.Search.Skip != "" {
			effect += ". The search never chooses it at a state, because " + m.Search.Skip
		} else if m.Class == 0 {
			effect += ". The search never chooses it"
		}
		table += fmt.Sprintf("| %s | %s |\n", action, effect)
	}
	page, err := os.ReadFile(manual)
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		page = actionTable.ReplaceAllLiteral(page, []byte(table))
		if err := os.WriteFile(manual, page, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	if string(actionTable.Find(page)) != table {
		t.Errorf("the table of actions in %s is out of date (go test ./runtime/internal/common/fault -update)", manual)
	}
}
