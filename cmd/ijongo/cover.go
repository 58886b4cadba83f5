package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// coverCommands are the subcommands of ijongo cover.
var coverCommands = map[string]commandFunc{
	"gaps":   runGaps,
	"diff":   runCoverDiff,
	"rank":   runRank,
	"merge":  runCoverMerge,
	"export": runExport,
}

// subcommandLine matches the name and the summary of a subcommand in the help of ijongo cover.
var subcommandLine = regexp.MustCompile(`(?m)^  ijongo cover (\w+) .*  (\S.*)$`)

// coverSummaries returns the summary of each subcommand.
func coverSummaries() map[string]string {
	summaries := make(map[string]string)
	for _, m := range subcommandLine.FindAllStringSubmatch(helpPage("cover", true), -1) {
		summaries[m[1]] = m[2]
	}
	return summaries
}

// misspelledSubcommand returns an error if the first argument is not a file, and is almost the name of a subcommand.
func misspelledSubcommand(args []string) error {
	if len(args) == 0 || strings.HasPrefix(args[0], "-") || fspath.Exists(args[0]) {
		return nil
	}
	if hint := spell.Hint(args[0], slices.Sorted(maps.Keys(coverCommands))); hint != "" {
		return fmt.Errorf("ijongo cover: %q is neither a file nor a subcommand (%sijongo help cover lists the subcommands)", args[0], hint)
	}
	return nil
}

// runCover prints a summary, or runs a subcommand.
func runCover(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	for i, arg := range args {
		var err error
		if args[i], err = localDir(ctx, arg, stderr, fleet.Coverage); err != nil {
			return fmt.Errorf("ijongo cover: %w", err)
		}
	}
	if len(args) > 0 && coverCommands[args[0]] != nil {
		return coverCommands[args[0]](ctx, args[1:], stdout, stderr)
	}
	if err := misspelledSubcommand(args); err != nil {
		return err
	}
	fs := newFlags("cover")
	funcs := fs.Bool("func", false, "print the code coverage of each function")
	asJSON := fs.Bool("json", false, "print a JSON object")
	html := fs.String("html", "", "also write the whole report to `FILE` as one web page")
	var g gates
	g.flags(fs)
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if *html != "" && fs.NArg() == 0 { // go tool cover -html takes the profile
		return fmt.Errorf("ijongo cover: -html names the page to write, and a profile follows it (write %s)", selfCommand("cover", "-html", "page.html", "DIR"))
	}
	if err := g.check(); err != nil {
		return err
	}
	p, err := readProfiles(fs, stderr)
	if err != nil {
		return err
	}
	if len(p.Items)+len(p.Edges)+len(p.Crosses)+len(p.Readings) == 0 && !*funcs && g.under == 0 { // those say it in their errors
		logTo(stderr, "nothing was measured, as the program has no counters and no bins (%s)", howToMeasure)
	}
	if *html != "" {
		if err := htmlFormat(ctx).export(*html, p, fs.Args(), stdout); err != nil {
			return err
		}
	}
	switch {
	case *html == "-": // the page has taken standard output
	case *asJSON:
		err = printJSON(stdout, table.NewReport(p))
	case *funcs && len(p.Edges) == 0:
		err = noEdges("ijongo cover: -func")
	case *funcs:
		err = table.Funcs(stdout, localEdges(p, sourcesOf(ctx, p, fs.Args())))
	default:
		err = printSummary(stdout, p, fs.Args())
	}
	if err != nil {
		return err
	}
	return g.pass(p, stderr)
}

// noEdges is the error of a command and its flag that report edges, if the profile has none.
func noEdges(what string) error {
	return fmt.Errorf("%s: no edge was measured, as the program has no counters (%s)", what, howToMeasure)
}

// printSummary prints the summary of the profile that args name.
func printSummary(w io.Writer, p *cover.Profile, args []string) error {
	if err := table.Summary(w, p); err != nil {
		return err
	}
	if err := printHoles(w, p, args); err != nil {
		return err
	}
	return printCrosses(w, p, args)
}

// printHoles prints the number of holes, and the command that lists them.
func printHoles(w io.Writer, p *cover.Profile, args []string) error {
	s := p.Score()
	if s.Holes() == 0 {
		return nil
	}
	_, err := fmt.Fprintf(w, "\n%s: %s\n", plural.Of(s.Holes(), "hole"), selfCommand(append([]string{"cover", "gaps"}, args...)...))
	return err
}

func printJSON(w io.Writer, what any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "\t")
	e.SetEscapeHTML(false)
	return e.Encode(what)
}

// profileArgs checks the arguments after the flags.
func profileArgs(fs *flag.FlagSet) error {
	if fs.NArg() == 0 {
		return fmt.Errorf("ijongo %s: no profile named (write a campaign directory, such as .ijongo/FuzzXxx, or .ijongo/test after ijongo test, or a file)", fs.Name())
	}
	return nil
}

// readProfiles reads and merges the profiles that are named after the flags.
func readProfiles(fs *flag.FlagSet, stderr io.Writer) (*cover.Profile, error) {
	if err := profileArgs(fs); err != nil {
		return nil, err
	}
	p, notes, err := cover.ReadAll(fs.Args()...)
	if err != nil {
		return nil, err
	}
	for _, n := range notes {
		fmt.Fprintf(stderr, "ijongo: %s\n", n)
	}
	return p, nil
}

// testName matches a test as the runtime names it: PACKAGE.TestXxx.
var testName = regexp.MustCompile(`^(.+)\.((?:Test|Fuzz|Example|Benchmark)[\pL\p{Nd}_]*)$`)

// again is the command that repeats the first hit of a bin: a test, or an input in one of
// the directories. It is empty if neither is known.
func again(paths []string, first string) string {
	for _, path := range paths {
		dir := campaignDir(path)
		homes, _ := cover.Homes(dir) // on an error, only dir is searched
		for _, home := range append(homes, dir) {
			file := filepath.Join(home, cover.InputsDir, first)
			if fspath.Exists(file) {
				return selfCommand("replay", pathArg(file))
			}
		}
	}
	m := testName.FindStringSubmatch(first)
	if m == nil {
		return ""
	}
	if strings.HasPrefix(m[2], "Benchmark") {
		return quote.Shell("go", "test", "-run", "^$", "-bench", "^"+m[2]+"$", m[1])
	}
	return quote.Shell("go", "test", "-run", "^"+m[2]+"$", m[1])
}
