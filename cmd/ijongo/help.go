package main

import (
	_ "embed"
	"flag"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/tools/txtar"
)

//go:embed help.txt
var helpPages []byte

const helpWidth = 100 // columns

// groupLine matches a line of a page that is a title and the flags under it.
var groupLine = regexp.MustCompile(`(?m)^(\S.*):((?: -[\w-]+)+)$`)

// helpPage returns the page of a command, with its groups not yet expanded.
func helpPage(command string) string {
	for _, page := range txtar.Parse(helpPages).Files {
		if page.Name == command {
			return string(page.Data)
		}
	}
	return ""
}

// groupOf returns the title under which the help of a command lists a flag, or "" if it does not.
func groupOf(command, name string) string {
	for _, group := range groupLine.FindAllStringSubmatch(helpPage(command), -1) {
		if slices.Contains(strings.Fields(group[2]), "-"+name) {
			return group[1]
		}
	}
	return ""
}

// A helpRequest is the error with which a command answers -h.
type helpRequest struct{ flags *flag.FlagSet }

func (helpRequest) Error() string { return flag.ErrHelp.Error() }

// print prints the page of the command, with a table for each group of flags.
func (h helpRequest) print(w io.Writer) {
	column := 0 // of the descriptions
	h.flags.VisitAll(func(f *flag.Flag) {
		if head, _ := describeFlag(f); f.Usage != deprecated {
			column = max(column, len(head)+2)
		}
	})
	fmt.Fprint(w, groupLine.ReplaceAllStringFunc(helpPage(h.flags.Name()), func(line string) string {
		group := groupLine.FindStringSubmatch(line)
		rows := []string{group[1] + ":"}
		for name := range strings.FieldsSeq(group[2]) {
			head, text := describeFlag(h.flags.Lookup(name[1:]))
			for _, line := range wrap(text, helpWidth-column) {
				rows, head = append(rows, fmt.Sprintf("%-*s%s", column, head, line)), ""
			}
		}
		return strings.Join(rows, "\n")
	}))
}

// describeFlag returns the two columns of a flag.
func describeFlag(f *flag.Flag) (head, text string) {
	value, text := flag.UnquoteUsage(f)
	if !slices.Contains([]string{"", "0", "0s", "false"}, f.DefValue) {
		text += " (default " + f.DefValue + ")"
	}
	return strings.TrimRight("  -"+f.Name+" "+value, " "), text
}

// wrap breaks the lines of text at spaces. The rest of an indented line is indented further.
func wrap(text string, width int) (lines []string) {
	for line := range strings.Lines(text) {
		indent, words := line[:len(line)-len(strings.TrimLeft(line, " "))], strings.Fields(line)
		lines = append(lines, indent+words[0])
		for _, word := range words[1:] {
			if last := &lines[len(lines)-1]; utf8.RuneCountInString(*last+word) < width {
				*last += " " + word
			} else {
				lines = append(lines, indent+indent+word)
			}
		}
	}
	return lines
}
