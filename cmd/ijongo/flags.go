package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/docker/go-units"

	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// newFlags returns an empty set of flags for a command. Its errors are returned, so that [exitCode] prints them.
func newFlags(command string) *flag.FlagSet { return flag.NewFlagSet(command, flag.ContinueOnError) }

// parseFlags parses the arguments of a command, in which flags may follow operands. For -h it
// returns a [helpRequest].
func parseFlags(fs *flag.FlagSet, args []string) error {
	return parseInOrder(fs, flagsFirst(fs, args))
}

// parseInOrder is like parseFlags, but the first operand ends the flags.
func parseInOrder(fs *flag.FlagSet, args []string) error {
	fs.SetOutput(io.Discard)
	err := fs.Parse(args)
	unknown := unknownFlag(err)
	if errors.Is(err, flag.ErrHelp) || isAllFlag(unknown) && slices.ContainsFunc(args, isHelpFlag) {
		return helpFor(fs, args)
	}
	if err != nil {
		return fmt.Errorf("ijongo %s: %w (%sijongo %[1]s -h lists the flags)", fs.Name(), err, flagHint(fs, unknown)+valueHint(fs, err))
	}
	return nil
}

// unknownFlag returns the flag, with one dash, that an error of package flag calls undefined, or "".
func unknownFlag(err error) string {
	if name, ok := strings.CutPrefix(fmt.Sprint(err), "flag provided but not defined: "); ok {
		return name
	}
	return ""
}

// invalidValue matches the error of package flag for a number or a duration, which does not say what is expected.
var invalidValue = regexp.MustCompile(`^invalid value ".*" for flag -(\S+): parse error$`)

// valueHint returns what to write in place of the value that an error refuses, or "".
func valueHint(fs *flag.FlagSet, err error) string {
	m := invalidValue.FindStringSubmatch(err.Error())
	if m == nil {
		return ""
	}
	value, isOfPackageFlag := fs.Lookup(m[1]).Value.(flag.Getter)
	if !isOfPackageFlag {
		return ""
	}
	switch value.Get().(type) {
	case time.Duration:
		return "write a number with a unit, such as 60s, 10m or 1h30m; "
	case float64:
		return "write a number, such as 0.5; "
	}
	return "write a whole number, such as 100; "
}

// flagHint returns "did you mean -NAME? " if fs has a flag that is spelled almost like arg, or else "".
func flagHint(fs *flag.FlagSet, arg string) string {
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	if len(name) < 2 { // every letter is one edit from every other
		return ""
	}
	var names []string
	fs.VisitAll(func(f *flag.Flag) {
		if strings.EqualFold(f.Name[:1], name[:1]) { // the -update of a test is not a misspelled -date
			names = append(names, f.Name)
		}
	})
	if meant := spell.Nearest(name, names); meant != "" {
		return "did you mean -" + meant + "? "
	}
	return ""
}

// hintAtTestFlags points out misspelled flags among those that ijongo test has passed on to the tests.
// Tests may define any flag, so it does so only after an error.
func hintAtTestFlags(fs *flag.FlagSet, passed []string, err error, stderr io.Writer) {
	if err == nil {
		return
	}
	for _, arg := range passed {
		if hint := flagHint(fs, arg); hint != "" && strings.HasPrefix(arg, "-") {
			logTo(stderr, "%s was taken for a flag of your tests (%sijongo test -h lists the flags)", arg, hint)
		}
	}
}

// givenFlags returns the names of the flags on the command line.
func givenFlags(fs *flag.FlagSet) map[string]bool {
	given := make(map[string]bool)
	fs.Visit(func(f *flag.Flag) { given[f.Name] = true })
	return given
}

// flagsFirst moves flags that follow operands to the front, so that both
// orders work, as with go test. All that follows "--" is an operand.
func flagsFirst(fs *flag.FlagSet, args []string) []string {
	var flags, operands []string
	for len(args) > 0 {
		arg := args[0]
		args = args[1:]
		switch {
		case arg == "--":
			operands, args = append(operands, args...), nil
		case arg == "-" || !strings.HasPrefix(arg, "-"):
			operands = append(operands, arg)
		case !takesValue(fs.Lookup(strings.TrimPrefix(arg[1:], "-"))):
			flags = append(flags, arg)
		case len(args) == 0:
			return append(flags, arg) // Parse reports the missing value
		default:
			flags, args = append(flags, arg, args[0]), args[1:]
		}
	}
	return append(append(flags, "--"), operands...)
}

// takesValue reports whether f is a flag whose value is the next argument.
func takesValue(f *flag.Flag) bool {
	if f == nil {
		return false
	}
	b, ok := f.Value.(interface{ IsBoolFlag() bool })
	return !ok || !b.IsBoolFlag()
}

// list is a flag that may be repeated.
type list []string

func (l *list) String() string { return strings.Join(*l, " ") }

func (l *list) Set(s string) error {
	*l = append(*l, s)
	return nil
}

// sidecarList is the flag -annotations. Other flags take lists with commas, but the name of a file may have one.
type sidecarList list

func (l *sidecarList) String() string { return (*list)(l).String() }

func (l *sidecarList) Set(file string) error {
	if _, err := os.Stat(file); err != nil && strings.Contains(file, ".ijon,") {
		return errors.New("no such file (repeat the flag for each file)")
	}
	return (*list)(l).Set(file)
}

// A size is a flag for a number of bytes: 2GB, 512MB, 1048576.
type size int64

func (s size) String() string {
	return units.CustomSize("%.6g%s", float64(s), 1024, []string{"", "KB", "MB", "GB"})
}

func (s *size) Set(text string) error {
	n, err := units.RAMInBytes(text)
	if err != nil || n < 0 {
		return errors.New("not a size (write 2GB, 512MB or a number of bytes)")
	}
	*s = size(n)
	return nil
}
