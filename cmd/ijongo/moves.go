package main

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// moveLines says which operations a search has called in vain, and which settings it has drawn.
func moveLines(s *wire.Steering) (lines []string) {
	calls, succeeded := s.Calls()
	var failing, uncalled []string
	for _, o := range s.Operations {
		if name := quote.Line(o.Name); o.Calls == 0 {
			uncalled = append(uncalled, name)
		} else if o.Succeeded == 0 {
			failing = append(failing, fmt.Sprintf("%s in %s, last with: %s", name, plural.Of(o.Calls, "call"), quote.Line(o.Error)))
		}
	}
	if calls > 0 {
		called := len(s.Operations) - len(uncalled)
		lines = append(lines, fmt.Sprintf("%s of %s, of which %d succeeded", plural.Of(calls, "call"), plural.Of(called, "operation"), succeeded))
	}
	for _, text := range fewOf(failing) {
		lines = append(lines, "never succeeded: "+text)
	}
	if len(uncalled) > 0 && calls > 0 {
		lines = append(lines, "not called yet: "+strings.Join(fewOf(uncalled), ", "))
	}
	if len(s.Settings) > 0 {
		lines = append(lines, "new clusters by setting: "+strings.Join(fewOf(settingCounts(s.Settings)), "; "))
	}
	return lines
}

// settingCounts returns a text for each setting, with the runs of its values.
func settingCounts(all []wire.Setting) (texts []string) {
	var names []string
	for _, s := range all {
		count := fmt.Sprintf("%s (%d)", quote.Line(s.Value), s.Runs)
		if i := slices.Index(names, s.Name); i >= 0 {
			texts[i] += ", " + count
		} else {
			names, texts = append(names, s.Name), append(texts, quote.Line(s.Name)+" = "+count)
		}
	}
	return texts
}

// setFlag is a flag that collects settings of a cluster's harness.
func setFlag(fs *flag.FlagSet, to *[]string) {
	fs.Func("set", "give a setting of a simulated cluster one value in all runs, as `NAME=VALUE`; may be repeated", func(text string) error {
		name, _, ok := strings.Cut(text, "=")
		switch {
		case !ok || name == "" || strings.ContainsAny(text, "\n\x00"):
			return errors.New("not a setting with its value (write, for example: -set compression=s2)")
		case slices.ContainsFunc(*to, func(earlier string) bool { return strings.HasPrefix(earlier, name+"=") }):
			return fmt.Errorf("a second value for %s (keep one)", name)
		}
		*to = append(*to, text)
		return nil
	})
}
