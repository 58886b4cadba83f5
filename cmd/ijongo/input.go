package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
)

// An inputArg is the argument of a command that runs one stored input, with its flags.
type inputArg struct {
	stored.Options
	fs      *flag.FlagSet
	timeout *time.Duration
	stderr  io.Writer
}

func newInputArg(command string, stderr io.Writer) (*inputArg, *flag.FlagSet) {
	fs := newFlags(command)
	a := &inputArg{stored.Options{Command: command, Source: ownSource(stderr)}, fs, timeoutFlag(fs), stderr}
	fs.StringVar(&a.Tags, "tags", "", "build with these `TAGS`, separated by commas, instead of the recorded ones")
	return a, fs
}

// buildFlags replace the other recorded flags of the build.
func (a *inputArg) buildFlags() {
	a.fs.Var((*sidecarList)(&a.Annotations), "annotations", "read annotations from `FILE.ijon` instead of the recorded files; may be repeated")
	a.fs.StringVar(&a.Instrument, "instrument", "", "also instrument the packages that match `PATTERNS`, separated by commas")
	a.fs.BoolVar(&a.Race, "race", false, "build servers, or nodes with goroutines, with the race detector")
	skipFlag(a.fs, (*list)(&a.Skip))
	withFlag(a.fs, (*list)(&a.With))
}

// timeoutFlag is the flag -timeout of commands that run inputs alone.
func timeoutFlag(fs *flag.FlagSet) *time.Duration {
	return fs.Duration("timeout", 0, "report a run that takes longer than `D` as a hang (default twice the -timeout of the search)")
}

// searchFlags are those of the search that has found the input, for one that has left its campaign.
func (a *inputArg) searchFlags() {
	a.buildFlags()
	aimFlag(a.fs, (*list)(&a.Aims))
	knownFlag(a.fs, &a.Known)
}

func (a *inputArg) parse(argv []string) error {
	if err := parseFlags(a.fs, argv); err != nil {
		return err
	}
	if a.fs.NArg() != 1 {
		return fmt.Errorf("ijongo %s: %d files (name one scenario or input, in testdata or in a campaign directory)", a.Command, a.fs.NArg())
	}
	a.Timeout = *a.timeout
	return nil
}

// command returns another command for a file, with the same build and the same known failures.
func (a *inputArg) command(file string, words ...string) string {
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				words = append(words, flag, value)
			}
		}
	}
	add("-tags", a.Tags)
	add("-annotations", a.Annotations...)
	add("-instrument", a.Instrument)
	add("-skip", a.Skip...)
	add("-with", a.With...)
	add("-aim", a.Aims...)
	add("-known", a.Known)
	if a.Race {
		words = append(words, "-race")
	}
	return selfCommand(append(words, pathArg(file))...)
}

// read reads the input, which may be in a store.
func (a *inputArg) read(ctx context.Context) (f stored.File, err error) {
	name, err := localFailure(ctx, a.fs.Arg(0), a.stderr)
	if err == nil {
		f, err = stored.Read(name)
	}
	if err != nil {
		return f, fmt.Errorf("ijongo %s: %w", a.Command, err)
	}
	return f, nil
}

func (a *inputArg) open(ctx context.Context) (*stored.Input, error) {
	f, err := a.read(ctx)
	if err != nil {
		return nil, err
	}
	return stored.Open(ctx, f, a.Options)
}
