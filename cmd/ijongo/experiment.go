package main

import (
	"cmp"
	"flag"
	"fmt"
	"strings"
)

// Experiments are the settings of a search that serve to measure it, not to
// use it. They share one flag:
//
//	-x length=200 -x feedback=none
type experiments struct{ *flag.FlagSet }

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
	return "set the experiment `NAME=VALUE`, to compare ways of searching; may be repeated:\n" + strings.Join(lines, "\n")
}

func (x experiments) list(format func(name, value, usage string) string) (list []string) {
	x.VisitAll(func(f *flag.Flag) {
		value, usage := flag.UnquoteUsage(f)
		list = append(list, format(f.Name, cmp.Or(value, "false"), usage)) // a switch is on by default
	})
	return list
}
