package main

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the generated parts of the manual, and the files with which scripts compare output")

// generatedBlock matches a comment that names a command or the shared flags, and the block below it, if there is one yet.
var generatedBlock = regexp.MustCompile("(?s)<!-- help: ([a-z ]+) -->\n(?:```text\n.*?```\n)?")

// TestCommandReference checks that docs/reference/commands.md has the usage line and the flags of
// every command, as the help has them. The prose between these blocks is not generated.
func TestCommandReference(t *testing.T) {
	const file = "../../docs/reference/commands.md"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	shared := findSharedFlags(t)
	blocks := map[string]string{"shared flags": shared.table()}
	for _, name := range commandNames() {
		blocks[name] = shared.synopsis(flagsOf(t, name))
	}
	want := generatedBlock.ReplaceAllStringFunc(string(page), func(old string) string {
		name := generatedBlock.FindStringSubmatch(old)[1]
		block, ok := blocks[name]
		if !ok {
			t.Fatalf("%s: %q is no command, or has two blocks", file, name)
		}
		delete(blocks, name)
		return fmt.Sprintf("<!-- help: %s -->\n```text\n%s```\n", name, block)
	})
	for name := range blocks {
		t.Errorf("%s needs a section with the line <!-- help: %s -->", file, name)
	}
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Errorf("%s differs from the help (run go test ./cmd/ijongo -run TestCommandReference -update)", file)
	}
}

// A flagRow is a flag as the help describes it.
type flagRow struct{ head, text string }

func flagRowOf(fs *flag.FlagSet, name string) flagRow {
	head, text := describeFlag(fs.Lookup(strings.TrimPrefix(name, "-")))
	return flagRow{head, text}
}

func (r flagRow) String() string {
	const column = 26 // of the text
	lines := wrap(r.text, helpWidth-column)
	return fmt.Sprintf("%-*s  %s\n", column-2, r.head, strings.Join(lines, "\n"+strings.Repeat(" ", column)))
}

// sharedFlags has the flags that several commands describe in the same words, each with those commands.
type sharedFlags map[flagRow][]string

func findSharedFlags(t *testing.T) sharedFlags {
	shared := sharedFlags{}
	for _, command := range commandNames() {
		fs := flagsOf(t, command)
		for _, name := range listedFlags(helpPage(command, true)) {
			row := flagRowOf(fs, name)
			shared[row] = append(shared[row], command)
		}
	}
	maps.DeleteFunc(shared, func(_ flagRow, commands []string) bool { return len(commands) == 1 })
	return shared
}

// table lists the flags by name. If a flag has several meanings, each row names its commands.
func (s sharedFlags) table() string {
	rows := slices.SortedFunc(maps.Keys(s), func(a, b flagRow) int {
		return cmp.Or(cmp.Compare(a.head, b.head), cmp.Compare(a.text, b.text))
	})
	meanings := map[string]int{}
	for _, row := range rows {
		meanings[strings.Fields(row.head)[0]]++
	}
	var b strings.Builder
	for _, row := range rows {
		if meanings[strings.Fields(row.head)[0]] > 1 {
			row.text = "in " + strings.Join(s[row], ", ") + ": " + row.text
		}
		b.WriteString(row.String())
	}
	return b.String()
}

// synopsis returns the usage line of a command and its groups of flags, in which shared flags are only named.
func (s sharedFlags) synopsis(fs *flag.FlagSet) string {
	page := helpPage(fs.Name(), true)
	usage, _, _ := strings.Cut(page, "\n")
	var b strings.Builder
	b.WriteString(usage + "\n")
	for _, group := range groupLine.FindAllStringSubmatch(page, -1) {
		b.WriteString("\n" + group[1] + ":\n")
		var named []string
		for name := range strings.FieldsSeq(group[2]) {
			if row := flagRowOf(fs, name); s[row] == nil {
				b.WriteString(row.String())
			} else {
				named = append(named, name)
			}
		}
		if len(named) > 0 {
			b.WriteString("  shared: " + strings.Join(named, " ") + "\n")
		}
	}
	return b.String()
}
