package main

import (
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

//go:embed help.txt
var helpPages []byte

const helpWidth = 100 // columns

// groupLine matches a line of a page that is a title and the flags under it.
var groupLine = regexp.MustCompile(`(?m)^(\S.*):((?: -[\w-]+)+)$`)

// commonLine matches the group with which the short form of a page ends.
var commonLine = regexp.MustCompile(`(?m)^Common flags:.*\n\n`)

func isHelpFlag(arg string) bool { return arg == "-h" || arg == "-help" || arg == "--help" }

func isAllFlag(arg string) bool { return arg == "-all" || arg == "--all" }

// runHelp lists the commands, prints a topic, or returns the [helpRequest] of the command that args name.
func runHelp(ctx context.Context, args []string, stdout io.Writer) error {
	all := slices.ContainsFunc(args, isAllFlag)
	words := slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return isAllFlag(arg) || isHelpFlag(arg) })
	if len(words) == 0 || words[0] == "help" {
		usage(stdout, all)
		return nil
	}
	if t, ok := findTopic(strings.Join(words, "-")); ok {
		return t.print(stdout, all)
	}
	if _, err := findCommand(words[0]); err != nil {
		names := slices.Sorted(maps.Keys(helpSummaries()))
		return fmt.Errorf("ijongo help: unknown command or topic %q (%sijongo help -all lists them)",
			strings.Join(words, " "), spell.Hint(strings.Join(words, "-"), names))
	}
	fs, rest, err := commandFlags(ctx, words)
	if err == nil && fs.Name() == "cover" {
		err = misspelledSubcommand(rest)
	}
	if err != nil {
		return err
	}
	return helpFor(fs, args)
}

// commandFlags returns the flags of the command or subcommand with which words begin, and the
// words after its name. A command defines its flags when it runs, so it is run with -h.
func commandFlags(ctx context.Context, words []string) (fs *flag.FlagSet, rest []string, err error) {
	c, err := findCommand(words[0])
	if err != nil {
		return nil, nil, err
	}
	if rest = words[1:]; c.name == "cover" && len(rest) > 0 && coverCommands[rest[0]] != nil {
		c.run, rest = coverCommands[rest[0]], rest[1:]
	}
	err = c.run(ctx, []string{"-h"}, io.Discard, io.Discard)
	if help, ok := errors.AsType[helpRequest](err); ok {
		return help.flags, rest, nil
	}
	return nil, nil, fmt.Errorf("ijongo %s -h: %w", c.name, err)
}

const (
	usageHead = `Ijongo finds bugs in Go systems by simulating crashes, network faults and unlucky timing.

usage: ijongo COMMAND [arguments]
`
	usageFoot = `
Run "ijongo help %s.
The tutorial is at https://github.com/ijongo/ijongo/blob/main/docs/tutorial.md
`
)

// usage lists the main commands or all commands, and the topics.
func usage(w io.Writer, all bool) {
	groups, more := commandGroups[:1], `NAME" to learn about a command or topic, and "ijongo help -all" for all commands`
	if all {
		groups, more = commandGroups, `-all NAME" to see all flags of a command, or all rules of a topic`
	}
	fmt.Fprint(w, usageHead)
	for _, g := range groups {
		fmt.Fprintf(w, "\n%s\n\n", g.title)
		for _, c := range g.commands {
			fmt.Fprintf(w, "  %-30s %s\n", c.name+" "+c.args, c.summary)
		}
	}
	fmt.Fprint(w, "\nTopics:\n\n")
	for _, t := range topics {
		fmt.Fprintf(w, "  %-30s %s\n", t.name, t.summary)
	}
	fmt.Fprintf(w, usageFoot, more)
}

// helpPage returns the short or the full page of a command, with its groups not yet expanded.
func helpPage(command string, all bool) string {
	for _, file := range txtar.Parse(helpPages).Files {
		if file.Name != command {
			continue
		}
		page := string(file.Data)
		if at := commonLine.FindStringIndex(page); at != nil && !all {
			return page[:at[1]] + `Run "ijongo help -all ` + command + "\" to see all flags.\n"
		}
		return commonLine.ReplaceAllString(page, "")
	}
	return ""
}

// listedFlags returns the flags in the groups of a page, each with its dash.
func listedFlags(page string) (names []string) {
	for _, group := range groupLine.FindAllStringSubmatch(page, -1) {
		names = append(names, strings.Fields(group[2])...)
	}
	return names
}

// groupOf returns the title under which the help of a command lists a flag, or "" if it does not.
func groupOf(command, name string) string {
	for _, group := range groupLine.FindAllStringSubmatch(helpPage(command, true), -1) {
		if slices.Contains(strings.Fields(group[2]), "-"+name) {
			return group[1]
		}
	}
	return ""
}

// A helpRequest is the error with which a command answers -h.
type helpRequest struct {
	flags *flag.FlagSet
	all   bool // show every flag, not only the common flags
}

// helpFor returns the answer to a command line that asks for help.
func helpFor(fs *flag.FlagSet, args []string) helpRequest {
	return helpRequest{fs, slices.ContainsFunc(args, isAllFlag)}
}

func (helpRequest) Error() string { return flag.ErrHelp.Error() }

// print prints the page of the command, with a table for each group of flags.
func (h helpRequest) print(w io.Writer) {
	page := helpPage(h.flags.Name(), h.all)
	column := 0 // of the descriptions
	for _, name := range listedFlags(page) {
		head, _ := describeFlag(h.flags.Lookup(name[1:]))
		column = max(column, len(head)+2)
	}
	fmt.Fprint(w, groupLine.ReplaceAllStringFunc(page, func(line string) string {
		group := groupLine.FindStringSubmatch(line)
		rows := []string{group[1] + ":"}
		for name := range strings.FieldsSeq(group[2]) {
			head, text := describeFlag(h.flags.Lookup(name[1:]))
			rows = append(rows, hanging(head, column, text)...)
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

// hanging returns lines that have text from a column on. The first begins with head.
func hanging(head string, column int, text string) (lines []string) {
	for _, line := range wrap(text, helpWidth-column) {
		lines, head = append(lines, fmt.Sprintf("%-*s%s", column, head, line)), ""
	}
	return lines
}

// wrap breaks the lines of text at spaces. The rest of an indented line is indented further.
func wrap(text string, width int) (lines []string) {
	for line := range strings.SplitSeq(text, "\n") {
		words := strings.TrimLeft(line, " ")
		indent := line[:len(line)-len(words)]
		wrapped := strings.Join(quote.Wrap(words, width-2*len(indent)), "\n"+indent+indent)
		lines = append(lines, strings.Split(indent+wrapped, "\n")...)
	}
	return lines
}
