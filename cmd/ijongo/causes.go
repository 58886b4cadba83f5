package main

import (
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/command/fuzzing"
)

// knownBugsFlag is the flag -known of a search, which also takes scenarios.
func knownBugsFlag(fs *flag.FlagSet, s *fuzzing.Search) {
	const usage = "ignore a known `BUG`: a scenario file, a directory of scenarios, or else a regular expression that matches the message of the failure; may be repeated"
	fs.Func("known", usage, func(text string) error {
		if fuzzing.NamesScenarios(text) {
			s.Known = append(s.Known, text)
			return nil
		}
		return addRegexp(&s.Config.Which.Known, text)
	})
}

// shrinkFlag is the flag -shrink.
func shrinkFlag(fs *flag.FlagSet, c *campaign.Config) {
	c.Shrink = campaign.DefaultShrink
	fs.Func("shrink", "spend at most `D` on shrinking each failure and finding its cause; 0 or off skips both (default 2m)", func(text string) (err error) {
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

// causeRemarks returns what the report of a failure says of what it needs, and of other failures that need the same.
func causeRemarks(f *campaign.Failure) (list []remark) {
	if f.Cause != nil {
		list = append(list, remark{"needs", f.Cause.Text})
	}
	for _, s := range f.Symptoms {
		list = append(list, remark{"also", fmt.Sprintf("%s (%s)", s.Key, near(filepath.Join(filepath.Dir(f.Dir), s.Name)))})
	}
	if f.LikeKnown != "" {
		list = append(list, remark{"note", fmt.Sprintf("it has the cause of the known %s, which violates another check (to ignore both, add %s)",
			f.LikeKnown, quote.Shell("-known", pathArg(f.ScenarioPath())))})
	}
	if f.Foreign != "" {
		list = append(list, remark{"note", fmt.Sprintf("it needs the faults of a known scenario, but the known scenario never does this: %s (if it is the same bug, add %s)",
			f.Foreign, quote.Shell("-known", pathArg(f.ScenarioPath())))})
	}
	return list
}

// causeOf returns a few words that tell a failure from others of its key, or "".
func causeOf(f *campaign.Failure) string {
	switch {
	case f.SymptomOf != "":
		return "a symptom of " + f.SymptomOf
	case f.Cause != nil:
		return "needs: " + f.Cause.Text
	}
	return ""
}

// updated reports a change of a failure that may have been printed.
func (o *reporter) updated(f *campaign.Failure) {
	switch before := o.printed[f.Name]; {
	case o.json:
		o.failure("update", f)
	case before != nil && before.Scenario != f.Scenario:
		o.printed[f.Name] = f
		o.target.Logf("%s has a better scenario now, of %s: %s", f.Name, f.Length(), near(f.ScenarioPath()))
	}
}

// ascriptions says what has become of the failing runs that are no failures of their own.
func (o *reporter) ascriptions(p campaign.Progress) {
	for _, a := range p.Ascribed {
		if a.Known {
			o.target.Logf("%s with the cause of the known %s", plural.Of(a.Runs, "failing run"), quote.Line(a.To))
		} else {
			o.target.Logf("%s with the cause of %s", plural.Of(a.Runs, "more failing run"), a.To)
		}
	}
}
