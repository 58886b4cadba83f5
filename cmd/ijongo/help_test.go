package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/tools/txtar"
)

// commandNames returns the commands, and the subcommands of cover as "cover gaps".
func commandNames() (names []string) {
	for _, g := range commandGroups {
		for _, c := range g.commands {
			names = append(names, c.name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(coverCommands)) {
		names = append(names, "cover "+name)
	}
	return names
}

// flagsOf returns a new set of the flags of a command.
func flagsOf(t *testing.T, command string) *flag.FlagSet {
	t.Helper()
	err := dispatch(t.Context(), append(strings.Fields(command), "-h"), io.Discard, io.Discard)
	help, ok := errors.AsType[helpRequest](err)
	if !ok || help.flags.Name() != command {
		t.Fatalf("ijongo %s -h: %v", command, err)
	}
	return help.flags
}

func TestHelp(t *testing.T) {
	names := commandNames()
	for _, page := range txtar.Parse(helpPages).Files {
		if !slices.Contains(names, page.Name) {
			t.Errorf("help.txt has a page on %s, which is no command", page.Name)
		}
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			if checkGroups(t, name); t.Failed() {
				return
			}
			help := output(t, strings.Fields(name+" -h -all")...)
			short := output(t, strings.Fields(name+" -h")...)
			if n := len(flagUsage.FindAllString(short, -1)); n > 11 {
				t.Errorf("the help shows %d flags (choose about ten for a line \"Common flags:\" in help.txt)", n)
			}
			checkOpening(t, name, short)
			checkOpening(t, name, help)
			for line := range strings.SplitSeq(help+short, "\n") {
				if n := utf8.RuneCountInString(line); n > helpWidth || strings.Contains(line, "\t") {
					t.Errorf("%d columns, or a tab: %s", n, line)
				}
			}

			// Another call, as on another machine.
			defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + 1))
			t.Chdir(t.TempDir())
			for line, want := range map[string]string{"help %s": short, "help -all %s": help, "help %s -all": help, "%s --all --help": help} {
				line = fmt.Sprintf(line, name)
				if got := output(t, strings.Fields(line)...); got != want {
					t.Errorf("ijongo %s prints\n%s\nwant\n%s", line, got, want)
				}
			}
		})
	}
}

// checkGroups checks that the groups of a page have each flag once, and no other.
func checkGroups(t *testing.T, command string) {
	var visible []string
	grouped := listedFlags(helpPage(command, true))
	flagsOf(t, command).VisitAll(func(f *flag.Flag) {
		visible = append(visible, "-"+f.Name)
		if takesValue(f) && !strings.Contains(f.Usage, "`") {
			t.Errorf("the usage of -%s does not name its value in back quotes", f.Name)
		}
	})
	if slices.Sort(grouped); !slices.Equal(grouped, visible) {
		t.Errorf("the groups in help.txt have\n%v\nand the command has\n%v", grouped, visible)
	}
}

var shellWord = regexp.MustCompile(`'[^']*'|\S+`)

// checkOpening checks that the usage line is followed by a description, and that by examples.
func checkOpening(t *testing.T, command, help string) {
	paragraphs := strings.Split(strings.TrimSpace(help), "\n\n")
	i := slices.IndexFunc(paragraphs, func(p string) bool { return strings.HasPrefix(p, "  ijongo ") })
	if !strings.HasPrefix(help, "usage: ijongo "+command) || i < 2 || !strings.HasSuffix(paragraphs[i-1], ".") {
		t.Fatalf("want a usage line, a description and examples:\n%s", help)
	}
	for example := range strings.SplitSeq(paragraphs[i], "\n") {
		rest, ok := strings.CutPrefix(example+" ", "  ijongo "+command+" ")
		if err := parseExample(t, command, shellWord.FindAllString(rest, -1)); !ok || err != nil {
			t.Errorf("%s: %v", example, err)
		}
	}
}

func parseExample(t *testing.T, command string, args []string) error {
	fs := flagsOf(t, command)
	switch command {
	case "init":
		return parseInOrder(fs, args)
	case "test":
		a, err := new(testFlags).parse(fs, args)
		if err == nil && a.Rest != nil {
			return errors.New("neither ijongo nor go test knows a flag")
		}
		return err
	}
	return parseFlags(fs, args)
}

func TestHelpLayout(t *testing.T) {
	const want = `
Output:
  -long       print more
  -all        print everything
  -html       a page
  -markdown   a report
  -json       for programs
Runs:
  -time D     stop after D
  -n N        try N random continuations after each event, and do so at such length that the line is
              broken (default 200)
  -tags T     build with T
  -timeout D  first D:
                a=1: an indented line that is too long for what remains of one hundred columns
                  after the flag
`
	fs := flag.NewFlagSet("explain", flag.ContinueOnError)
	fs.Bool("all", false, "print everything")
	fs.Bool("long", false, "print more")
	fs.Bool("json", false, "for programs")
	fs.Bool("html", false, "a page")
	fs.Bool("markdown", false, "a report")
	fs.Int("n", 200, "try `N` random continuations after each event, and do so at such length that the line is broken")
	fs.Duration("time", 0, "stop after `D`")
	fs.String("tags", "", "build with `T`")
	fs.Duration("timeout", 0, "first `D`:\n  a=1: an indented line that is too long for what remains of one hundred columns after the flag")
	var got strings.Builder
	if (helpRequest{flags: fs}).print(&got); !strings.HasSuffix(got.String(), want) {
		t.Errorf("got\n%s\nwant it to end with%s", &got, want)
	}
	if before, after := output(t, "fuzz", "-h"), output(t, "fuzz", "-timeout", "1s", "-workers", "77", "-h"); before != after {
		t.Errorf("flags before -h change the help:\n%s", after)
	}
}

// TestSeedsOrCoverage gives ijongo test each of its flags, alone and beside -seeds.
func TestSeedsOrCoverage(t *testing.T) {
	want := map[string][2]string{} // part of the error; the default is a flag for seeds
	for names, errs := range map[string][2]string{
		"ci seeds time seed slack with keep-bins known": {"", ""},
		"recipe o": {"one seed (add -seed N)", "one seed (add -seed N)"},
		"dir annotations buggify fail-under fail-lost": {"", "is for coverage"},
	} {
		for name := range strings.FieldsSeq(names) {
			want[name] = errs
		}
	}
	flagsOf(t, "test").VisitAll(func(f *flag.Flag) {
		errs, ok := want[f.Name]
		if !ok {
			errs = [2]string{"-" + f.Name + " is for seeds", ""}
		}
		for i, args := range [][]string{{"-" + f.Name + "=x"}, {"-seeds=1", "-" + f.Name + "=x"}} {
			fs := flag.NewFlagSet("test", flag.ContinueOnError)
			flagsOf(t, "test").VisitAll(func(f *flag.Flag) { fs.String(f.Name, "", f.Usage) }) // which takes any value
			if err := fs.Parse(args); err != nil {
				t.Fatal(err)
			}
			_, err := (&seeding{seeds: i}).wanted(fs)
			if (err == nil) != (errs[i] == "") || err != nil && !strings.Contains(err.Error(), errs[i]) {
				t.Errorf("%v: got %v, want %q", args, err, errs[i])
			}
		}
	})
}

// output returns all that a command line prints.
func output(t *testing.T, args ...string) string {
	var out bytes.Buffer
	run(t.Context(), args, &out, &out)
	return out.String()
}

var flagUsage = regexp.MustCompile(`(?m)^  -[\w-]+`)
