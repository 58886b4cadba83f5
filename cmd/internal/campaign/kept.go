package campaign

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A keptReason says why a run is in kept/: it is the example of the runs that a campaign has set aside under one
// class and key. It is stored in the run's failure.json.
type keptReason struct {
	Campaign string `json:",omitempty"` // the name of the campaign, since several campaigns can share kept/
	Class    wire.Class
	Key      string // the key of the run, or [wire.OtherKeys]
}

// dirName returns the name of the run's directory in kept/.
func (r keptReason) dirName() string {
	return nameOf(r.Campaign+"\x00"+r.Key, string(r.Class)+" "+r.Key)
}

// keptClass returns the class with which the named campaign has kept f, or "" if another campaign has kept it.
func keptClass(f *Failure, campaign string) wire.Class {
	reason := f.kept
	if reason == nil {
		reason = reasonFromName(f, campaign)
	}
	if reason == nil || reason.Campaign != campaign {
		return ""
	}
	return reason.Class
}

// reasonFromName recovers the reason of a run that an earlier release has kept without storing a reason. The name
// of the run contains a hash, so it can only be compared with each name that the campaign could have chosen.
// The result is nil if none matches.
func reasonFromName(f *Failure, campaign string) *keptReason {
	for _, class := range asideClasses {
		for _, key := range []string{f.Key, wire.OtherKeys} {
			reason := keptReason{Campaign: campaign, Class: class, Key: key}
			if reason.dirName() == f.Name {
				return &reason
			}
		}
	}
	return nil
}

// keep writes the example of runs that are set aside to kept/, with the files of an unconfirmed failure. It returns
// the file to replay, or "" if there is no example.
func (s *search) keep(a wire.Aside) string {
	e := a.Example
	if e == nil {
		return ""
	}
	input := e.Input
	if e.Played != nil && e.Played.Scenario != "" {
		input = []byte(e.Played.Scenario)
	}
	f := s.triage.newFailure(e.Outcome, input)
	f.kept = &keptReason{Campaign: s.Folder.name, Class: a.Class, Key: a.Key}
	f.Name = f.kept.dirName()
	f.Unconfirmed = true
	isKnownByPattern := a.Class == wire.Known && a.Why == ""
	followsKnown := a.Class == wire.Unexamined && len(e.Before) > 0
	if isKnownByPattern || followsKnown {
		// With the campaign's -known, a replay would ignore this failure too. It must ignore only the earlier failures.
		s.ignoreInReplay(f, e.Before)
	}
	if a.Class == wire.Cut {
		f.CutCode = s.Code
	}
	s.fail(f.save(s.Folder.kept(), s.desc))
	return relative(s.Folder.Dir, cmp.Or(f.ScenarioPath(), f.inputPath()))
}

// ignoreInReplay sets the -known pattern for replays of f to the given keys, apart from any key that would match f.
func (s *search) ignoreInReplay(f *Failure, keys []string) {
	var patterns []string
	for _, key := range keys {
		if !strings.Contains(f.Key, key) {
			patterns = append(patterns, regexp.QuoteMeta(key))
		}
	}
	f.Passes = strings.Join(patterns, "|")
	if f.Steps {
		f.editScenario(s.desc, func(c *scenario.Scenario) { c.Build.Known = f.Passes })
		f.Original = f.Input
	}
}
