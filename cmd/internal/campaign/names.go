package campaign

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// One key of a cluster may have several causes, and that of a failure is not known when it is first
// recorded. So it never takes the name of another. If an earlier failure of its key still fails,
// the campaign reports that one, and compares the new run with it.

// keepsEarlier reports whether a failure is named in that way. So is a failure of nodes, because an earlier
// scenario may be the regression test of another bug, or of other settings.
func (t *triage) keepsEarlier(f *Failure) bool {
	return t.hasCause(f) || t.kind.Scenarios && !t.kind.Servers
}

// hasCause reports whether a failure is told from others by its cause. The report of nodes has none, so theirs is
// sought only if there are failures to tell apart.
func (t *triage) hasCause(f *Failure) bool {
	return (t.kind.Servers || t.apart) && f.Shrinks() && !repro.Fatal(f.Fault)
}

// namesakes returns the earlier failures with the key of f: those of the directory, of
// [Config.Stored] and of testdata. One with the input of f comes first, then the one with its name.
func (t *triage) namesakes(f *Failure) ([]*Failure, error) {
	local, err := LoadFailures(t.Folder.Dir) // another campaign may share it
	if err != nil {
		return nil, err
	}
	var all []*Failure
	for _, old := range slices.Concat(local, t.Stored, t.committed(f)) {
		named := func(other *Failure) bool { return other.Name == old.Name }
		if !old.Unconfirmed && (old.Key == f.Key || old.Key == f.former && f.former != "") && !slices.ContainsFunc(all, named) {
			all = append(all, old)
		}
	}
	rank := func(old *Failure) int {
		return slices.Index([]bool{bytes.Equal(old.Input, f.Original), old.Name == f.Name, true}, true)
	}
	slices.SortStableFunc(all, func(a, b *Failure) int { return rank(a) - rank(b) })
	return all, nil
}

// committed returns the scenarios in testdata that campaigns have written for the key of f. One that
// cannot be read keeps its name.
func (t *triage) committed(f *Failure) (all []*Failure) {
	if t.Testdata == "" {
		return nil
	}
	ours := regexp.MustCompile(`^` + slug(f.Key) + `-[0-9a-f]{8}$`)
	pkgDir, test, _ := judge.Owner(t.Testdata)
	files, _ := judge.Committed(pkgDir, test) // the campaign has begun by naming the others
	for _, s := range files {
		if name := judge.Scenarios.Name(s.Path); ours.MatchString(name) && (name == f.Name || s.Expect == engine.Expectation(s.Scenario, f.Key)) {
			text := t.committedText(name)
			all = append(all, &Failure{Name: name, Key: f.Key, Input: text, Scenario: string(text), parsed: s.Scenario})
		}
	}
	return all
}

// committedText returns the scenario in testdata with a name, or nil.
func (t *triage) committedText(name string) []byte {
	if t.Testdata == "" {
		return nil
	}
	text, _ := textfile.Read(filepath.Join(scenariosBeside(t.Testdata), name+ScenarioExt), scenario.MaxSize)
	return text
}

// freeName returns the name for some text of a key, or for that and a number if it is taken.
func (t *triage) freeName(key, text string) string {
	name := nameOf(key+"\x00"+text, key)
	for n := 2; t.taken(name); n++ {
		name = nameOf(fmt.Sprintf("%s\x00%s\x00%d", key, text, n), key)
	}
	return name
}

func (t *triage) taken(name string) bool {
	exists := func(path ...string) bool {
		_, err := os.Lstat(filepath.Join(path...))
		return err == nil
	}
	return exists(t.Folder.failures(), name, failureFile) || t.Testdata != "" && exists(scenariosBeside(t.Testdata), name+ScenarioExt) ||
		slices.ContainsFunc(t.Stored, func(f *Failure) bool { return f.Name == name })
}

// name settles what the first failure of a key is recorded as: an earlier one that still fails,
// or itself under a free name. It also returns what has to be compared with that.
func (t *triage) name(ctx context.Context, f *Failure) (_ *Failure, others []suspect, _ error) {
	earlier, err := t.namesakes(f)
	if err == nil {
		earlier, err = t.withinSettings(ctx, t.runner, f.Input, earlier)
	}
	if err != nil {
		return nil, nil, err
	}
	for i, old := range earlier {
		if len(old.Damaged) > 0 { // what it was cannot be told
			f.Name, f.Known = old.Name, true
			return f, jobsFor(earlier[i+1:], f.Input), nil
		}
		again, err := t.revive(ctx, t.runner, old, f.counting(t.counts(f)))
		if err != nil {
			return nil, nil, err
		}
		if again != nil {
			others = jobsFor(slices.Delete(earlier, i, i+1), f.Input)
			if !bytes.Equal(old.Input, f.Original) {
				others = append(others, suspect{Outcome: wire.Outcome{Fault: f.Fault, Key: f.Key, Input: f.Original}, foundIn: f.FoundIn})
			}
			return again, others, nil
		}
	}
	if t.taken(f.Name) {
		first := f.Name
		f.Name = t.freeName(f.Key, Message(f.Key, f.Text))
		t.Logf("%s is an earlier failure of the same check, so this failure is saved as %s", first, f.Name)
	}
	return f, jobsFor(earlier, f.Input), nil
}

// withinSettings leaves out the earlier failures that the campaign's fixed settings exclude. It compares
// them with a run of its own, since a scenario need not name first values.
func (t *triage) withinSettings(ctx context.Context, r *Runner, input []byte, earlier []*Failure) ([]*Failure, error) {
	set := t.Folder.info.Set
	if len(set) == 0 || len(earlier) == 0 {
		return earlier, nil
	}
	o, err := r.Run(ctx, input, false)
	if err != nil {
		return nil, err
	}
	changed := repro.ChangedSettings(o.Played)
	return slices.DeleteFunc(earlier, func(old *Failure) bool {
		s := old.Parsed()
		return s != nil && slices.ContainsFunc(set, func(fixed string) bool {
			name, value, _ := strings.Cut(fixed, "=")
			was, named := s.Set.Lookup(name)
			_, notFirst := changed.Lookup(name)
			return named && was != value || !named && notFirst
		})
	}), nil
}

// jobsFor returns the jobs for the earlier failures of the key with which an input has failed.
func jobsFor(stored []*Failure, input []byte) (jobs []suspect) {
	for _, f := range stored {
		jobs = append(jobs, suspect{Outcome: wire.Outcome{Key: f.Key, Input: input}, stored: f})
	}
	return jobs
}

// revive returns an earlier failure as one of this campaign. It returns nil if neither its input
// nor other seeds have a failure that counts and is not known.
func (t *triage) revive(ctx context.Context, r *Runner, old *Failure, counts func(wire.Outcome) bool) (*Failure, error) {
	o, err := r.Run(ctx, old.Input, false)
	if s := old.Parsed(); err == nil && !counts(o) && s != nil {
		s = s.Clone()
		s.Expect = old.Key
		var v *rules.Verdict
		if v, err = (judge.Judge{Harness: r.harness(t.desc)}).Decide(ctx, &judge.Scenario{Scenario: s}, t.kind.Others); err == nil {
			o = v.Outcome
		}
	}
	if err != nil || !counts(o) {
		return nil, err
	}
	if known, err := t.IsKnown(ctx, r, t.desc, o); known || err != nil {
		return nil, err
	}
	f, err := t.establish(ctx, r, o)
	if f == nil {
		return nil, err
	}
	f.Name, f.Known, f.FirstMessage, f.Found = old.Name, true, old.FirstMessage, cmp.Or(old.Found, f.Found)
	f.FoundIn = old.FoundIn
	if old.Original != nil {
		f.Original = old.Original
	}
	f.shrunk = old.Steps && (old.Cause != nil || !t.kind.Servers) && !old.Unfinished && bytes.Equal(o.Input, old.Input)
	// A scenario in testdata is the user's, unless it is still that of the directory.
	committed := t.committedText(old.Name)
	f.committed = committed != nil && (old.Dir == "" || string(committed) != old.Scenario)
	return f, nil
}

// establish returns the failure of a run, or nil if that does not fail in the same way again.
func (t *triage) establish(ctx context.Context, r *Runner, o wire.Outcome) (*Failure, error) {
	c, err := t.repeat(ctx, r, suspect{Outcome: o})
	if err != nil || c.Hits == 0 || !c.FailsWith(o.Key) || !t.selects(&c.Outcome) {
		return nil, err
	}
	f := t.newFailure(c.Outcome, o.Input)
	f.Hits, f.Runs = c.Hits, c.Runs
	return f, t.useScenario(ctx, r, f, c.Outcome)
}
