package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Status is the state of a campaign as its directory shows it, during the campaign or
// later. Failures are those of all campaigns in the directory.
type Status struct {
	Dir      string
	Name     string `json:",omitempty"` // of a campaign that shares the folder
	Target   string // FuzzXxx
	Package  string
	Running  bool
	Updated  time.Time          // time of the last report
	Start    *Start             `json:",omitempty"` // of the last campaign in the folder
	Before   Sum                // sum over the earlier ones
	Progress *progress.Progress `json:",omitempty"` // the last report
	Ended    bool               // in order; if neither Running nor Ended is set, it was killed
	Failures []*Failure         `json:",omitempty"`
	Why      *advice.Why        `json:",omitempty"`
	Damaged  []*Damage          `json:",omitempty"` // files of failures that are missing or have changed
	Unread   []string           `json:",omitempty"` // an error for each scenario in testdata that cannot be read

	isPreparing bool // the last search has not got to its first run, so Start and Progress are of the one before

	counts func(*wire.Outcome) bool // reports false for a failure that the last -known matches; may be nil
}

// A Sum adds up several campaigns.
type Sum struct {
	Elapsed time.Duration
	Runs    uint64
}

// State returns the state of the campaign in a word or two.
func (s *Status) State() string {
	switch {
	case s.Running && (s.Ended || s.Start == nil || s.isPreparing):
		return "building" // what the file says is of the one before
	case s.Running:
		return "running"
	case s.Ended:
		return "ended"
	case s.isPreparing:
		return "killed or stopped before its first run"
	case s.Start == nil && s.Progress == nil:
		return "not begun"
	}
	return "killed"
}

// Verdict returns what the last search of the campaign has shown. A search that has not got to its verdict has not
// passed, whether it still runs or has died. The verdict is empty for a search that has ended without storing one,
// unless the directory has a failure.
func (s *Status) Verdict() verdict.Verdict {
	p := s.Progress
	if p != nil && !s.isPreparing && p.Verdict != progress.Pending && p.Verdict != "" {
		return verdict.Verdict(p.Verdict)
	}
	failed := slices.ContainsFunc(s.Failures, func(f *Failure) bool { return f.verdict() == verdict.Failed })
	endedWithoutVerdict := p != nil && !s.isPreparing && s.Ended && p.Verdict == ""
	switch {
	case failed, endedWithoutVerdict && p.Failures > len(s.Failures): // the others have been deleted
		return verdict.Failed
	case endedWithoutVerdict:
		return ""
	}
	return verdict.Inconclusive
}

// verdict returns what a stored failure says of the code.
func (f *Failure) verdict() verdict.Verdict {
	switch result := f.Record().Result; {
	case result == rules.Fixed:
		return verdict.Passed
	case result == rules.Fails && !f.Unconfirmed:
		return verdict.Failed
	}
	return verdict.Inconclusive
}

// Outstanding returns the failures of a directory that are not fixed, and that no last search has taken as known. A
// search can pass beside one, if that was found with other flags or was merged in later.
func Outstanding(all []*Status) []*Failure {
	return ordered.Filter(all[0].Failures, func(f *Failure) bool {
		return f.verdict() != verdict.Passed && !slices.ContainsFunc(all, func(s *Status) bool { return s.knows(f) })
	})
}

// knows reports whether the last search has taken a failure as known, by a pattern or by a scenario.
func (s *Status) knows(f *Failure) bool {
	isKnown := func(a progress.Aside) bool { return a.Class == wire.Known && f.Key == a.Key }
	o := f.Outcome()
	return s.counts != nil && !s.counts(&o) || s.Progress != nil && slices.ContainsFunc(s.Progress.Aside, isKnown)
}

// ShardPrefix begins the name of a shard's campaign.
const ShardPrefix = "shard-"

// VerdictOf returns that on all campaigns of a directory, and on its [Outstanding] failures. A goal of its shards has
// held if it has in any of them.
func VerdictOf(all []*Status) (sum verdict.Verdict) {
	isEndedShard := func(s *Status) bool {
		return strings.HasPrefix(s.Name, ShardPrefix) && s.Ended && !s.isPreparing && s.Progress != nil && s.Progress.Verdict != progress.Pending
	}
	var goals verdict.Goals
	for _, s := range all {
		if isEndedShard(s) {
			goals = goals.Plus(answer.Goals(s.Progress.Answers))
		}
	}
	for _, s := range all {
		if isEndedShard(s) && len(s.Progress.Answers) > 0 {
			sum = sum.And(s.Progress.VerdictWith(goals))
		} else {
			sum = sum.And(s.Verdict())
		}
	}
	for _, f := range Outstanding(all) {
		sum = sum.And(f.verdict())
	}
	return sum
}

// ReadStatus reads the status of all campaigns in the directory dir, the one without a name
// first. It does not disturb them.
func ReadStatus(dir string) ([]*Status, error) {
	info, err := ReadInfo(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return statusOfFirstBuild(dir)
	}
	if err != nil {
		return nil, err
	}
	failures, damaged, err := loadFailures(dir)
	if err != nil {
		return nil, err
	}
	counts, err := wire.Which{Known: info.Passes}.Selects()
	if err != nil {
		return nil, fmt.Errorf("%s: the stored -known: %w", dir, err)
	}
	logs, err := filepath.Glob(filepath.Join(dir, "*", statsFile))
	if err != nil {
		return nil, err
	}
	homes := []string{dir}
	for _, log := range logs {
		homes = append(homes, filepath.Dir(log))
	}
	var all []*Status
	for i, home := range homes {
		s := &Status{Dir: dir, Target: info.Target, Package: info.Package, Failures: failures, counts: counts}
		if i > 0 {
			s.Name = filepath.Base(home)
		}
		if err := s.load(home); err != nil {
			return nil, err
		}
		if i > 0 || s.State() != "not begun" || len(homes) == 1 {
			all = append(all, s)
		}
	}
	if slices.ContainsFunc(all, func(s *Status) bool { return s.Running }) {
		damaged = nil // a failure without its failure.json is being written
	}
	for _, f := range failures {
		damaged = append(damaged, f.Damaged...)
	}
	_, unread := judge.Committed(info.PackageDir(dir), info.Target)
	for _, s := range all {
		s.Damaged = damaged
		for _, err := range unread {
			s.Unread = append(s.Unread, err.Error())
		}
	}
	return all, nil
}

// statusOfFirstBuild returns the status of a directory whose first search has not yet described its target.
func statusOfFirstBuild(dir string) ([]*Status, error) {
	s := &Status{Dir: dir}
	if err := s.load(dir); err != nil || !s.isPreparing {
		return nil, NoFolder(dir)
	}
	return []*Status{s}, nil
}

// load reads the files of a campaign in home.
func (s *Status) load(home string) (err error) {
	if s.Running, err = isLocked(filepath.Join(home, lockFile)); err != nil {
		return err
	}
	path := filepath.Join(home, statsFile)
	rows, err := readLog(path)
	if stat, err := os.Stat(path); err == nil {
		s.Updated = stat.ModTime()
	}
	for _, l := range rows {
		s.add(l)
	}
	return wholefile.IgnoreMissing(err)
}

func (s *Status) add(l Line) {
	switch {
	case l.Type == preparing:
		s.Ended, s.isPreparing = false, true
	case l.Start != nil:
		s.over()
		s.Start, s.Ended, s.isPreparing = l.Start, false, false
	case l.Progress != nil:
		if s.Progress != nil && l.Progress.Elapsed < s.Progress.Elapsed {
			s.over() // the start line of this campaign was cut off
		}
		if a := l.Progress.Account; a != nil && a.Calls == nil && s.Progress != nil && s.Progress.Account != nil {
			a.Calls = s.Progress.Account.Calls // only some lines have them
		}
		s.Progress = l.Progress
	case l.Why != nil:
		s.Why = l.Why
	}
	s.Ended = s.Ended || l.Type == "end"
}

// over adds the campaign that was read to Before.
func (s *Status) over() {
	if s.Progress != nil {
		s.Before.Elapsed += s.Progress.Elapsed
		s.Before.Runs += s.Progress.Runs
		s.Progress = nil
	}
}

// isLocked reports whether a process holds the lock of a campaign.
func isLocked(path string) (bool, error) {
	f, err := os.Open(path)
	if err != nil {
		return false, wholefile.IgnoreMissing(err)
	}
	defer f.Close() // which releases the lock
	err = posix.Flock(f, posix.Shared|posix.NoWait)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return true, nil
	}
	return false, err
}

// LoadProgress reads the progress of all campaigns in the directory dir from stats.jsonl.
// Elapsed and Runs go on from one campaign to the next.
func LoadProgress(dir string) (all []progress.Progress, err error) {
	var s Status
	rows, err := readLog(filepath.Join(dir, statsFile))
	for _, l := range rows {
		if s.add(l); l.Progress != nil {
			p := *l.Progress
			p.Elapsed += s.Before.Elapsed
			p.Runs += s.Before.Runs
			all = append(all, p)
		}
	}
	return all, err
}
