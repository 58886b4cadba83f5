package fuzzing

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
	"github.com/ijongo/ijongo/rewrite/dictionary"
)

// The engines: our own, which is part of the target, and afl-fuzz.
const (
	Native = "native"
	AFL    = "afl"
)

// Channels guide the native engine by default.
var Channels = []string{"edges", "set", "max", "bins", "archive"}

// AllPairs, among the channels, lets the archive distinguish pairs of set values even if crosses
// are declared.
const AllPairs = "pairs"

// aflChannels are the channels of afl-fuzz. There, max stands for levels and slots.
var aflChannels = []string{"edges", "set", "max", "bins", "levels", "slots"}

// nativeOnly are the flags that only our own engine has, each with what afl-fuzz does
// instead.
var nativeOnly = [][2]string{
	{"-x length", "afl-fuzz only changes inputs that it has"},
	{"-x snapshots", "afl-fuzz runs every input from its beginning"},
	{"-x steer", "afl-fuzz mutates schedules"},
	{"-x without", "afl-fuzz makes its runs in its own ways"},
	{"-near", "afl-fuzz mutates bytes, and no scenarios"},
	{"-why", "afl-fuzz does not say why it keeps an input"},
}

// checkEngine refuses flags that the engine does not have.
func (s *Search) checkEngine() error {
	switch {
	case s.Engine == Native && s.Mutator != "":
		return errors.New("-mutator is for -engine afl (the native engine needs none)")
	case s.Engine == Native:
		return nil
	case s.Engine != AFL:
		return fmt.Errorf("-engine %s (there are %s and %s)", s.Engine, Native, AFL)
	}
	for _, n := range nativeOnly {
		if s.Given[n[0]] {
			return fmt.Errorf("%s is for -engine native: %s", n[0], n[1])
		}
	}
	if name := s.Spec.Campaign; name != "" {
		if err := afl.CheckName(name + "-afl0"); err != nil {
			return fmt.Errorf("-name: %w", err)
		}
	}
	return nil
}

// channels returns the channels that guide the search. For afl-fuzz, nil lets the target choose them.
func (s *Search) channels() (list []string, err error) {
	if s.Engine == AFL && !s.Given["-x feedback"] || s.Engine == Native && s.Feedback == "none" {
		return nil, nil
	}
	for c := range strings.SplitSeq(s.Feedback, ",") {
		switch {
		case s.Engine == Native && c != AllPairs && !slices.Contains(Channels, c):
			return nil, fmt.Errorf("-x feedback=%s: no channel %q (there are %s and %s, or none)", s.Feedback, c, strings.Join(Channels, ", "), AllPairs)
		case s.Engine == AFL && !slices.Contains(aflChannels, c):
			return nil, fmt.Errorf("-x feedback=%s: no channel %q with -engine afl (there are %s)", s.Feedback, c, strings.Join(aflChannels, ", "))
		case s.Engine == AFL && c == "max":
			list = append(list, "levels", "slots")
		default:
			list = append(list, c)
		}
	}
	return list, nil
}

// findAFL finds afl-fuzz and its files.
func (s *Search) findAFL(ctx context.Context) (a *campaign.AFL, err error) {
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		return nil, fmt.Errorf("-engine afl: not available on %s/%s (only on Linux, on amd64 and arm64)", runtime.GOOS, runtime.GOARCH)
	}
	a = new(campaign.AFL)
	if a.Mutator, err = existing(s.Mutator); err != nil {
		return nil, fmt.Errorf("-mutator: %w (ijongo mutator makes one)", err)
	}
	dict, _ := dictionary.SplitLevel(s.Spec.Info.Dictionary)
	if a.Dictionary, err = existing(dict); err != nil {
		return nil, fmt.Errorf("-dict: %w", err)
	}
	a.Dictionary += s.Spec.Info.Dictionary[len(dict):] // afl-fuzz reads the level too
	if a.Tool, err = afl.Find(ctx); err != nil {
		return nil, fmt.Errorf("-engine afl: %w", err)
	}
	return a, nil
}

// existing returns the absolute path of a file that must exist. It returns "" for an empty path.
func existing(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	if _, err := os.Stat(path); err != nil {
		return "", err
	}
	return filepath.Abs(path)
}
