package main

import (
	"errors"
	"flag"
	"regexp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// knownBugsFlag is the flag -known of a search, which also takes scenarios.
func knownBugsFlag(fs *flag.FlagSet, s *fuzzing.Search) {
	const usage = "ignore a known `BUG`: a scenario file, a directory of scenarios, or else a regular expression that matches the message of the failure; may be repeated"
	fs.Func("known", usage, func(text string) error {
		if fuzzing.NamesScenarios(text) {
			s.Known = append(s.Known, text)
			return nil
		}
		if text != "" && !slices.Contains(s.Config.KnownPatterns, text) {
			s.Config.KnownPatterns = append(s.Config.KnownPatterns, text)
		}
		return addRegexp(&s.Config.Which.Known, text)
	})
}

// logUnmatched warns of patterns of -known that have matched nothing.
func logUnmatched(logf func(string, ...any), patterns []string) {
	for _, pattern := range patterns {
		hint := "compare it with the report of its bug, or remove it if that is fixed"
		if regexp.QuoteMeta(pattern) != pattern {
			hint += `; to match it literally, write \Q before it`
		}
		logf("%s has matched no failure (%s)", quote.Shell("-known", pattern), hint)
	}
}

// shrinkFlag is the flag -shrink.
func shrinkFlag(fs *flag.FlagSet, c *campaign.Config) {
	c.Shrink = campaign.DefaultShrink
	fs.Func("shrink", "spend at most `D` of CPU time on shrinking each failure and finding its cause; 0 or off skips both (default 2m)", func(text string) (err error) {
		if text == "off" {
			text = "0"
		}
		if c.Shrink, err = time.ParseDuration(text); err != nil || c.Shrink < 0 {
			return errors.New("not a duration (write 30s, 10m or off)")
		}
		c.Unminimized = c.Shrink == 0
		return nil
	})
}
