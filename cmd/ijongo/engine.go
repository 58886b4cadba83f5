package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/afl"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// The engines: our own, which is part of the target, and afl-fuzz.
const (
	native    = "native"
	aflEngine = "afl"
)

// nativeOnly are the flags that only our own engine has, each with what afl-fuzz does
// instead.
var nativeOnly = [][2]string{
	{"-x events", "afl-fuzz counts runs: use -execs"},
	{"-x length", "afl-fuzz only changes inputs that it has"},
	{"-x snapshots", "afl-fuzz runs every input from its beginning"},
	{"-x steer", "afl-fuzz mutates schedules"},
	{"-why", "afl-fuzz does not say why it keeps an input"},
}

// aflWords are what -x feedback takes with afl-fuzz: max is levels and slots.
var aflWords = []string{"edges", "set", "max", "bins", "levels", "slots"}

// checkEngine refuses flags that the engine does not have.
func (f *fuzzFlags) checkEngine() error {
	if !slices.Contains([]wire.SteerMode{wire.SteerOn, wire.SteerOff, wire.SteerBlind, wire.SteerCheck}, f.steer) {
		return fmt.Errorf("ijongo fuzz: -x steer: no mode %q (write on, off, blind or check)", f.steer)
	}
	if f.engine == native {
		if f.mutator != "" {
			return errors.New("ijongo fuzz: -mutator is for -engine afl (the native engine has its own mutator)")
		}
		return nil
	}
	for _, n := range nativeOnly {
		if f.given[n[0]] {
			return fmt.Errorf("ijongo fuzz: %s is for -engine native: %s", n[0], n[1])
		}
	}
	if f.name != "" {
		if err := afl.CheckName(f.name + "-afl0"); err != nil {
			return fmt.Errorf("ijongo fuzz: -name: %w", err)
		}
	}
	return nil
}

// aflChannels are the channels that guide afl-fuzz; nil leaves it to the target.
func (f *fuzzFlags) aflChannels() (list []string, err error) {
	if !f.given["-x feedback"] {
		return nil, nil
	}
	for _, c := range strings.Split(f.feedback, ",") {
		switch {
		case c == "max":
			list = append(list, "levels", "slots")
		case slices.Contains(aflWords, c):
			list = append(list, c)
		default:
			return nil, fmt.Errorf("ijongo fuzz: -x feedback=%s: no channel %q with -engine afl (there are %s)", f.feedback, c, strings.Join(aflWords, ", "))
		}
	}
	return list, nil
}

// fuzzer finds afl-fuzz and its files. It returns nil for the native engine.
func (f *fuzzFlags) fuzzer(ctx context.Context) (*campaign.AFL, error) {
	if f.engine == native {
		return nil, nil
	}
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		return nil, fmt.Errorf("ijongo fuzz: -engine afl: not available on %s/%s (only on Linux, on amd64 and arm64)", runtime.GOOS, runtime.GOARCH)
	}
	a := new(campaign.AFL)
	var err error
	if a.Mutator, err = existing(f.mutator); err != nil {
		return nil, fmt.Errorf("ijongo fuzz: -mutator: %w (ijongo mutator makes one)", err)
	}
	dict, _ := dictionary.SplitLevel(f.dict)
	if a.Dictionary, err = existing(dict); err != nil {
		return nil, fmt.Errorf("ijongo fuzz: -dict: %w", err)
	}
	a.Dictionary += f.dict[len(dict):] // afl-fuzz reads the level too
	if a.Tool, err = afl.Find(ctx); err != nil {
		return nil, fmt.Errorf("ijongo fuzz: -engine afl: %w", err)
	}
	return a, nil
}

// existing is the absolute path of a file that must exist; empty stays empty.
func existing(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	if _, err := os.Stat(path); err != nil {
		return "", err
	}
	return filepath.Abs(path)
}
