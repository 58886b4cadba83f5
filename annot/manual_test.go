package annot

import (
	"flag"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const manual = "../docs/reference/annotations.md"

// TestManual compares the manual's tables of verbs and clauses with those of the parser.
func TestManual(t *testing.T) {
	page, err := os.ReadFile(manual)
	if err != nil {
		t.Fatal(err)
	}
	want := replaceTable(t, string(page), ordered.Map(verbs, verbRow), "verb", "meaning")
	want = replaceTable(t, want, ordered.Map(clauses, clauseRow), "clause", "meaning")
	if want == string(page) {
		return
	}
	// Package annot_test declares the flag, in the same binary.
	if flag.Lookup("update").Value.String() != "true" {
		t.Fatalf("the tables in %s are out of date (go test ./annot -run TestManual -update)", manual)
	}
	if err := os.WriteFile(manual, []byte(want), 0o666); err != nil {
		t.Fatal(err)
	}
}

// replaceTable replaces the rows of the table that has these columns.
func replaceTable(t *testing.T, page string, rows []string, columns ...string) string {
	t.Helper()
	head := tableRow(columns...) + strings.Repeat("|---", len(columns)) + "|\n"
	table := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(head) + `(\|.*\n)*`)
	if !table.MatchString(page) {
		t.Fatalf("%s has no table with the columns %q", manual, columns)
	}
	return table.ReplaceAllLiteralString(page, head+strings.Join(rows, ""))
}

func verbRow(r verbRule) string {
	if r.verb.Control() {
		return tableRow(codeSpan(string(r.verb)), r.meaning)
	}
	form, _, _ := strings.Cut(r.form, ", or ") // the meaning explains a second form
	return tableRow(codeSpan(string(r.verb)+" "+form), r.meaning)
}

func clauseRow(c clauseRule) string { return tableRow(codeSpan(c.form), c.meaning) }

func tableRow(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

// codeSpan formats code for a table, where a bar would end the cell.
func codeSpan(text string) string { return "`" + strings.ReplaceAll(text, "|", `\|`) + "`" }
