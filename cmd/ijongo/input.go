package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"time"

	"github.com/ijongo/ijongo/internal/command/stored"
)

// An inputArg is the argument of a command that runs one stored input, with its flags.
type inputArg struct {
	stored.Options
	fs      *flag.FlagSet
	timeout *time.Duration
	stderr  io.Writer
}

func newInputArg(command string, stderr io.Writer) (*inputArg, *flag.FlagSet) {
	fs := flag.NewFlagSet(command, flag.ContinueOnError)
	return &inputArg{stored.Options{Command: command, Source: ownSource(stderr)}, fs, timeoutFlag(fs), stderr}, fs
}

// timeoutFlag is the flag -timeout of commands that run inputs alone.
func timeoutFlag(fs *flag.FlagSet) *time.Duration {
	return fs.Duration("timeout", 0, "report a run that takes longer than `D` as a hang (default twice the -timeout of the search)")
}

// searchFlags are those of the search that has found the input, for one that has left its campaign.
func (a *inputArg) searchFlags() {
	withFlag(a.fs, (*list)(&a.With))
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
	for _, version := range a.With {
		words = append(words, "-with", version)
	}
	for _, function := range a.Aims {
		words = append(words, "-aim", function)
	}
	if a.Known != "" {
		words = append(words, "-known", a.Known)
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
