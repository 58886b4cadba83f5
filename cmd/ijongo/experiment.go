package main

import (
	"cmp"
	"flag"
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/internal/search"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Experiments are the settings of a search that serve to measure it, not to
// use it. They share one flag:
//
//	-x length=200 -x feedback=none
type experiments struct{ *flag.FlagSet }

func newExperiments(s *search.Search) experiments {
	x := flag.NewFlagSet("x", flag.ContinueOnError)
	x.Uint64Var(&s.Config.Events, "events", 0, "stop after `N` events, at the end of a run")
	x.StringVar(&s.Feedback, "feedback", strings.Join(search.Channels, ","), "let `LIST` guide the search: "+strings.Join(search.Channels, ", ")+" and "+search.AllPairs+", or none for random search")
	x.IntVar(&s.Config.Length, "length", 0, "give random inputs `N` events (N bytes where the harness declares no schedule) instead of the length that finds most")
	x.BoolVar(&s.Snapshots, "snapshots", true, "replay each prefix instead of restoring its snapshot")
	x.StringVar((*string)(&s.Config.Steer), "steer", string(wire.SteerOn), "search a cluster in this `MODE`: on, off (random), blind (triggers without feedback), faults (no other moves) or check (compare each run with its replay)")
	return experiments{x}
}

// String is empty: the defaults are in the usage.
func (x experiments) String() string { return "" }

func (x experiments) Set(s string) error {
	name, value, ok := strings.Cut(s, "=")
	if !ok || x.Lookup(name) == nil {
		return fmt.Errorf("no such experiment (write one of %s)", strings.Join(x.list(func(name, value, _ string) string { return name + "=" + value }), ", "))
	}
	if err := x.FlagSet.Set(name, value); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// usage describes the flag, with a line for each experiment.
func (x experiments) usage() string {
	lines := x.list(func(name, value, usage string) string { return fmt.Sprintf("  %s=%s: %s", name, value, usage) })
	return "set `NAME=VALUE` to measure the search; may be repeated:\n" + strings.Join(lines, "\n")
}

func (x experiments) list(format func(name, value, usage string) string) (list []string) {
	x.VisitAll(func(f *flag.Flag) {
		value, usage := flag.UnquoteUsage(f)
		list = append(list, format(f.Name, cmp.Or(value, "false"), usage)) // a switch is on by default
	})
	return list
}
