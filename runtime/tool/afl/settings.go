//go:build go1.27

package afl

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

// The environment of a target.
const (
	EnvTarget   = "IJONGO_AFL_TARGET"
	EnvSync     = "IJONGO_AFL_SYNC"
	EnvProtocol = "IJONGO_AFL_PROTOCOL"
	EnvFeedback = "IJONGO_AFL_FEEDBACK"
	EnvMemLimit = "IJONGO_AFL_MEMLIMIT"
	EnvGoal     = "IJONGO_AFL_GOAL"
	EnvTally    = "IJONGO_AFL_TALLY"
)

// A Tally holds counters for outside observers. It is the start of a memory-mapped
// file of TallySize bytes, little-endian and updated atomically.
type Tally struct{ Runs, Events, Children uint64 }

// TallySize is the size of a Tally's file.
const TallySize = 64

// Settings are the options read from the environment.
type Settings struct {
	Target   string // name of the fuzz function; empty is the first one that runs
	MemLimit int64  // of the process, in bytes; 0 is none
	Goal     string // only annotations with this goal guide; empty means all

	// What guides the tool.
	Edges, Set, Bins bool
	Levels           bool // maxima, as cells of the area
	Maxima           bool // maxima, as slots of IJON, where the tool has them

	sync     string // auto, pipe, futex
	protocol string // auto, old, new
	tally    string // path of a file
}

// defaultMemLimit is that of ijongo fuzz.
const defaultMemLimit = 2 << 30

func settings() (Settings, error) {
	s := Settings{Target: cmp.Or(os.Getenv(EnvTarget), target), MemLimit: defaultMemLimit, Goal: os.Getenv(EnvGoal), tally: os.Getenv(EnvTally)}
	var err error
	if s.sync, err = oneOf(EnvSync, "auto", "pipe", "futex"); err != nil {
		return s, err
	}
	if s.protocol, err = oneOf(EnvProtocol, "auto", "old", "new"); err != nil {
		return s, err
	}
	if text := os.Getenv(EnvMemLimit); text != "" {
		if s.MemLimit, err = strconv.ParseInt(text, 10, 64); err != nil || s.MemLimit < 0 {
			return s, fmt.Errorf("%s=%s: not a size (write a number of bytes, or 0 for no limit)", EnvMemLimit, text)
		}
	}
	return s, s.parseFeedback()
}

// annotated reports whether anything but edges is to guide the tool.
func (s *Settings) annotated() bool { return s.Set || s.Bins || s.Levels || s.Maxima }

// oneOf is the value of a variable, which is one of words; the first of them
// if it is not set.
func oneOf(name string, words ...string) (string, error) {
	value := cmp.Or(os.Getenv(name), words[0])
	if slices.Contains(words, value) {
		return value, nil
	}
	return "", fmt.Errorf("%s=%s: no such thing (write one of %s)", name, value, strings.Join(words, ", "))
}

func (s *Settings) parseFeedback() error {
	channels := map[string]*bool{"edges": &s.Edges, "set": &s.Set, "bins": &s.Bins, "levels": &s.Levels, "slots": &s.Maxima}
	list, ok := os.LookupEnv(EnvFeedback)
	if !ok {
		list = "edges,set,bins,levels,slots"
	}
	for word := range strings.SplitSeq(list, ",") {
		on := channels[word]
		if on == nil {
			return fmt.Errorf("%s=%s: no channel %q (write a list out of edges, set, bins, levels, slots)", EnvFeedback, list, word)
		}
		*on = true
	}
	return nil
}
