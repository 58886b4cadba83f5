package triage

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

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// One key of a cluster may have several causes, and that of a failure is not known when it is first
// recorded. So it never takes the name of another. If an earlier failure of its key still fails,
// the campaign reports that one, and compares the new run with it.

// keepsEarlier reports whether a failure is named in that way. So is a failure of nodes, because an earlier
// scenario may be the regression test of another bug, or of other settings.
func (t *Triage) keepsEarlier(f *folder.Failure) bool {
	return t.HasCause(f) || t.Engine.HasScenarios() && !t.reportsCause()
}

// HasCause reports whether a failure is told from others by its cause. The report of nodes has none, so theirs is
// sought only if there are failures to tell apart.
func (t *Triage) HasCause(f *folder.Failure) bool {
	return (t.reportsCause() || t.Apart) && f.Shrinks() && !repro.Fatal(f.Ending)
}

// Namesakes returns the earlier failures with the key of f: those of the directory, of
// [Config.Stored] and of testdata. One with the input of f comes first, then the one with its name.
func (t *Triage) Namesakes(f *folder.Failure) ([]*folder.Failure, error) {
	local, err := folder.LoadFailures(t.Folder.Dir) // another campaign may share it
	if err != nil {
		return nil, err
	}
	var all []*folder.Failure
	for _, old := range slices.Concat(local, t.Stored, t.committed(f)) {
		named := func(other *folder.Failure) bool { return other.Name == old.Name }
		if !old.Unconfirmed && f.Key == old.Key && !slices.ContainsFunc(all, named) {
			all = append(all, old)
		}
	}
	rank := func(old *folder.Failure) int {
		return slices.Index([]bool{bytes.Equal(old.Input, f.Original), old.Name == f.Name, true}, true)
	}
	slices.SortStableFunc(all, ordered.By(rank))
	return all, nil
}

// committed returns the scenarios in testdata that campaigns have written for the key of f. One that
// cannot be read keeps its name.
func (t *Triage) committed(f *folder.Failure) (all []*folder.Failure) {
	if t.Testdata == "" {
		return nil
	}
	ours := regexp.MustCompile(`^` + folder.Slug(f.Key) + `-[0-9a-f]{8}$`)
	pkgDir, test, _ := judge.Owner(t.Testdata)
	files, _ := judge.Committed(pkgDir, test) // the campaign has begun by naming the others
	for _, s := range files {
		if name := judge.Scenarios.Name(s.Path); ours.MatchString(name) && (name == f.Name || s.Expect == engines.For(s.Scenario).Expectation(f.Key)) {
			text := t.committedText(name)
			all = append(all, &folder.Failure{Name: name, Key: f.Key, Input: text, Scenario: string(text), Parsed: s.Scenario})
		}
	}
	return all
}

// committedText returns the scenario in testdata with a name, or nil.
func (t *Triage) committedText(name string) []byte {
	if t.Testdata == "" {
		return nil
	}
	text, _ := textfile.Read(filepath.Join(folder.ScenariosBeside(t.Testdata), name+judge.ScenarioExt), scenario.MaxSize)
	return text
}

// FreeName returns the name for some text of a key, or for that and a number if it is taken.
func (t *Triage) FreeName(key, text string) string {
	name := folder.NameOf(key+"\x00"+text, key)
	for n := 2; t.taken(name); n++ {
		name = folder.NameOf(fmt.Sprintf("%s\x00%s\x00%d", key, text, n), key)
	}
	return name
}

func (t *Triage) taken(name string) bool {
	exists := func(path ...string) bool {
		_, err := os.Lstat(filepath.Join(path...))
		return err == nil
	}
	return exists(t.Folder.FailuresDir(), name, folder.RecordFile) || t.Testdata != "" && exists(folder.ScenariosBeside(t.Testdata), name+judge.ScenarioExt) ||
		slices.ContainsFunc(t.Stored, func(f *folder.Failure) bool { return f.Name == name })
}

// name settles what the first failure of a key is recorded as: an earlier one that still fails,
// or itself under a free name. It also returns what has to be compared with that.
func (t *Triage) name(ctx context.Context, f *folder.Failure) (_ *folder.Failure, others []Suspect, _ error) {
	earlier, err := t.Namesakes(f)
	if err == nil {
		earlier, err = t.WithinSettings(ctx, t.Runner, f.Input, earlier)
	}
	if err != nil {
		return nil, nil, err
	}
	for i, old := range earlier {
		if len(old.Damaged) > 0 { // what it was cannot be told
			f.Name, f.Known = old.Name, true
			return f, JobsFor(earlier[i+1:], f.Input), nil
		}
		again, err := t.Revive(ctx, t.Runner, old, f.Counting(t.Counts(f)))
		if err != nil {
			return nil, nil, err
		}
		if again != nil {
			others = JobsFor(slices.Delete(earlier, i, i+1), f.Input)
			if !bytes.Equal(old.Input, f.Original) {
				others = append(others, Suspect{Ending: f.Ending, Key: f.Key, Input: f.Original, FoundIn: f.FoundIn})
			}
			return again, others, nil
		}
	}
	if t.taken(f.Name) {
		first := f.Name
		f.Name = t.FreeName(f.Key, symptom.FirstLine(f.Key, f.Text))
		t.Logf("%s is an earlier failure of the same check, so this failure is saved as %s", first, f.Name)
	}
	return f, JobsFor(earlier, f.Input), nil
}

// WithinSettings leaves out the earlier failures that the campaign's fixed settings exclude. It compares
// them with a run of its own, since a scenario need not name first values.
func (t *Triage) WithinSettings(ctx context.Context, r *process.Runner, input []byte, earlier []*folder.Failure) ([]*folder.Failure, error) {
	set := t.Folder.Info.Set
	if len(set) == 0 || len(earlier) == 0 {
		return earlier, nil
	}
	o, err := r.Run(ctx, input, false)
	if err != nil {
		return nil, err
	}
	changed := repro.ChangedSettings(o.Played)
	return slices.DeleteFunc(earlier, func(old *folder.Failure) bool {
		s := old.Parsed
		return s != nil && slices.ContainsFunc(set, func(fixed string) bool {
			name, value, _ := strings.Cut(fixed, "=")
			was, named := s.Set.Lookup(name)
			_, notFirst := changed.Lookup(name)
			return named && was != value || !named && notFirst
		})
	}), nil
}

// JobsFor returns the jobs for the earlier failures of the key with which an input has failed.
func JobsFor(stored []*folder.Failure, input []byte) (jobs []Suspect) {
	for _, f := range stored {
		jobs = append(jobs, Suspect{Key: f.Key, Input: input, Stored: f})
	}
	return jobs
}

// Revive returns an earlier failure as one of this campaign. It returns nil if neither its input
// nor other seeds have a failure that counts and is not known.
func (t *Triage) Revive(ctx context.Context, r *process.Runner, old *folder.Failure, counts func(wire.Outcome) bool) (*folder.Failure, error) {
	o, err := r.Run(ctx, old.Input, false)
	if s := old.Parsed; err == nil && !counts(o) && s != nil {
		s = s.Clone()
		s.Expect = old.Key
		var v *rules.Verdict
		if v, err = (judge.Judge{Harness: r.Harness(t.Description)}).Decide(ctx, &judge.Scenario{Scenario: s}, t.Engine.Budget().Similar); err == nil {
			o = v.Outcome
		}
	}
	if err != nil || !counts(o) {
		return nil, err
	}
	if known, err := t.Known.Explain(ctx, r, t.Description, o); known || err != nil {
		return nil, err
	}
	f, err := t.Establish(ctx, r, Suspect{Outcome: o, Parsed: engines.Parse(o.Input, t.Description)})
	if f == nil {
		return nil, err
	}
	f.Name, f.Known, f.FirstMessage, f.Found = old.Name, true, old.FirstMessage, cmp.Or(old.Found, f.Found)
	f.FoundIn = old.FoundIn
	if old.Original != nil {
		f.Original = old.Original
	}
	f.Shrunk = old.Steps && (old.Cause != nil || !t.reportsCause()) && !old.Unfinished && bytes.Equal(o.Input, old.Input)
	// A scenario in testdata is the user's, unless it is still that of the directory.
	committed := t.committedText(old.Name)
	f.Committed = committed != nil && (old.Dir == "" || !bytes.Equal(committed, old.ScenarioText()))
	return f, nil
}

// earlier returns what earlier campaigns recorded of f, or nil. If they have its key only
// with unlike messages, f gets a name of its own, so that it replaces none of them.
func (t *Triage) earlier(f *folder.Failure) *folder.Failure {
	same := f.Same()
	for _, old := range t.Earlier[f.Key] {
		if len(old.Damaged) > 0 || same(wire.Outcome{Ending: f.Ending, Key: f.Key, Text: old.Text}) {
			f.Name, f.Known = old.Name, true
			return old
		}
		f.Name = folder.NameOf(f.Key+"\x00"+symptom.FirstLine(f.Key, f.Text), f.Key)
	}
	return nil
}

// prefer takes the input of an earlier campaign if it is smaller and still
// does it.
func (t *Triage) prefer(ctx context.Context, f *folder.Failure) error {
	old := t.earlier(f)
	if old == nil || len(old.Damaged) > 0 || longer(old, f) || old.Hits*f.Runs < f.Hits*old.Runs {
		return nil
	}
	o, err := t.Runner.Run(ctx, old.Input, false)
	if err != nil || !f.Same()(o) {
		return err
	}
	f.SetInput(old.ParsedInput(), t.Description)
	f.Original, f.Found, f.FirstMessage = old.Original, old.Found, old.FirstMessage
	f.Hits, f.Runs, f.Text, f.Facts = old.Hits, old.Runs, o.Text, o.Facts
	return nil
}

// longer reports whether the input of a is longer than that of b.
func longer(a, b *folder.Failure) bool {
	if a.Steps || b.Steps {
		return a.Size > b.Size
	}
	return len(a.Input) > len(b.Input)
}

func (t *Triage) reportsCause() bool { return t.Engine.Style().Shows(engine.Cause) }
