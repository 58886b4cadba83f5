package folder

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// A Merged says what a campaign directory got from another one.
type Merged struct {
	Inputs   int                // new entries
	Failures int                // new, or with a smaller input
	Bad      []*corpus.BadEntry // left out
}

// Merge copies everything new from the campaign directory from to the directory into, which
// may be new. There it is a campaign with a name made of the path of from, so that its
// coverage is counted once, however often it is merged. Merge changes nothing in from.
func Merge(into, from string) (m Merged, err error) {
	info, err := ReadInfo(from)
	if errors.Is(err, fs.ErrNotExist) {
		return m, NoFolder(from)
	}
	if err != nil {
		return m, err
	}
	if from, err = filepath.Abs(from); err != nil {
		return m, err
	}
	info.Dir = info.PackageDir(from)
	f, err := Open(into, NameOf(from, filepath.Base(from)), *info)
	if err != nil {
		return m, err
	}
	for _, step := range []func(string, *Merged) error{f.mergeInputs, f.mergeFailures, f.mergeSuspects, f.mergeCoverage} {
		if err = step(from, &m); err != nil {
			break
		}
	}
	if err == nil {
		err = f.WriteInfo()
	}
	return m, errors.Join(err, f.Close())
}

func (f *Folder) mergeInputs(from string, m *Merged) error {
	in, err := f.intake()
	if err != nil {
		return err
	}
	files, err := corpus.AllFiles(from)
	if err != nil {
		return err
	}
	for data := range live(files, &m.Bad) {
		if err := in.add(data); err != nil {
			return err
		}
	}
	bad, err := in.addAll(filepath.Join(from, inboxDir))
	m.Inputs, m.Bad = in.added, append(m.Bad, bad...)
	return wholefile.IgnoreMissing(err)
}

func (f *Folder) mergeFailures(from string, m *Merged) error {
	theirs, err := LoadFailures(from)
	if err != nil {
		return err
	}
	ours, err := LoadFailures(f.Dir)
	if err != nil {
		return err
	}
	for _, t := range theirs {
		for _, d := range t.Damaged {
			m.Bad = append(m.Bad, &corpus.BadEntry{Path: d.Path, Err: errors.New(d.Problem)})
		}
		if len(t.Damaged) > 0 || slices.ContainsFunc(ours, func(o *Failure) bool { return o.Name == t.Name && !t.improves(o) }) {
			continue
		}
		m.Failures++
		to := filepath.Join(f.FailuresDir(), t.Name)
		if err := replaceFailure(to, func() error { return copyFiles(to, t.Dir, RecordFile) }); err != nil {
			return err
		}
	}
	return nil
}

// improves reports whether f is a better record of a failure than old: smaller and
// not less likely to fail, or old is damaged.
func (f *Failure) improves(old *Failure) bool {
	return len(old.Damaged) > 0 || f.Hits*old.Runs >= old.Hits*f.Runs && f.Size < old.Size
}

func (f *Folder) mergeSuspects(from string, m *Merged) error {
	return copyFiles(f.SuspectsDir(), filepath.Join(from, suspectsDir), "")
}

// mergeCoverage copies the sum of all profiles in the other directory, and the inputs that
// it names.
func (f *Folder) mergeCoverage(from string, m *Merged) error {
	homes, err := cover.Homes(from)
	if err != nil || len(homes) == 0 {
		return err
	}
	p, err := cover.Read(from)
	if err != nil {
		return err
	}
	for _, home := range homes {
		if err := copyFiles(f.FirstInputsDir(), filepath.Join(home, cover.InputsDir), ""); err != nil {
			return err
		}
	}
	if len(homes) == 1 {
		if err := errors.Join(f.copyCovering(homes[0], p), copyFile(f.StatsFile(), filepath.Join(homes[0], statsFile))); err != nil {
			return err
		}
	}
	code, err := cover.ReadCode(homes...)
	if err != nil {
		return err
	}
	if err := p.WriteFile(f.CoverageFile()); err != nil {
		return err
	}
	return cover.WriteCode(f.Home(), code)
}

// copyCovering copies the list of inputs of the campaign in home, whose profile is p, and
// writes it in the current format.
func (f *Folder) copyCovering(home string, p *cover.Profile) error {
	manifest, inputs, err := cover.ReadInputs(cover.InputsIn(home), p.Bins())
	if manifest != "" && manifest != p.Manifest {
		return nil // a killed campaign of another program left it; the next campaign writes a new one
	}
	if err != nil {
		return wholefile.IgnoreMissing(err)
	}
	if err := os.MkdirAll(filepath.Dir(f.CoveringFile()), 0o755); err != nil {
		return err
	}
	return cover.WriteInputs(f.CoveringFile(), manifest, inputs)
}

// copyFiles copies the files of a directory, if it exists. The file named last is copied
// after the others.
func copyFiles(to, from, last string) error {
	entries, err := os.ReadDir(from)
	if err != nil {
		return wholefile.IgnoreMissing(err)
	}
	if err := os.MkdirAll(to, 0o755); err != nil {
		return err
	}
	for _, e := range entries {
		if !e.Type().IsRegular() || e.Name() == last || e.Name()[0] == '.' {
			continue
		}
		if err := copyFile(filepath.Join(to, e.Name()), filepath.Join(from, e.Name())); err != nil {
			return err
		}
	}
	if last == "" {
		return nil
	}
	return copyFile(filepath.Join(to, last), filepath.Join(from, last))
}

// copyFile copies a file, if it exists.
func copyFile(to, from string) error { return wholefile.IgnoreMissing(wholefile.Copy(to, from, 0o644)) }
