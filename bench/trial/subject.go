package trial

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/ijongo/ijongo/bench/mutant"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/goenv"
)

// Module is searched. The faults are written for Version.
const (
	Module  = "go.etcd.io/raft/v3"
	Version = "v3.7.0"
	Example = "examples/etcd-raft" // the harness, from the root of ijongo
	target  = "FuzzRaft"
)

// A Subject is a program to search.
type Subject struct {
	Name   string
	Mutant *mutant.Mutant // nil for the unmodified module
	Env    []string       // settings of the harness
}

// quiet lets known violations of the unmodified module pass, so that only the
// fault ends a campaign.
var quiet = []string{"RAFT_KNOWN=pass"}

// Natural are the violations of the unmodified module.
var Natural = []Subject{
	{Name: "U1-stale-read-by-removed-leader"},
	{Name: "U3-stale-read-by-lone-voter", Env: []string{"RAFT_KNOWN=fail", "RAFT_STEPDOWN=always"}}, // without U1
}

// Unmodified is the subject whose states are measured.
var Unmodified = Subject{Name: "unmodified", Env: quiet}

// Mutated is the subject with a fault.
func Mutated(m *mutant.Mutant) Subject { return Subject{Name: m.Name, Mutant: m, Env: quiet} }

// Copy copies the module, with the subject's fault, and the example that uses that copy into dir.
// It returns their directories. Root is that of ijongo.
func (s Subject) Copy(ctx context.Context, root, dir string) (raft, example string, err error) {
	raft, example = filepath.Join(dir, "raft"), filepath.Join(dir, "example")
	err = CopyModule(ctx, Module+"@"+Version, raft)
	if err == nil && s.Mutant != nil {
		err = s.Mutant.Apply(raft)
	}
	if err != nil {
		return "", "", err
	}
	return raft, example, copyExample(ctx, root, example, raft)
}

// A Build is a subject in a directory of its own, with the binaries built from it.
type Build struct {
	Subject
	*binaries
	Control *Control // nil if every failure counts
}

// binaries are shared by subjects that are the same program.
type binaries struct {
	dir     string
	pkg     *build.Package
	targets map[variant]campaign.Target
	goTest  string // binary of go test -fuzz

	mu      sync.Mutex // campaigns run in parallel
	mutator string     // shared object for AFL++; built when needed
}

// NewBuild copies the module and the example into dir, which must stay until the
// last campaign has ended. Root is the directory of ijongo.
func NewBuild(ctx context.Context, root, dir string, s Subject) (*Build, error) {
	_, example, err := s.Copy(ctx, root, dir)
	if err != nil {
		return nil, err
	}
	pkg, err := build.Find(ctx, example)
	if err != nil {
		return nil, err
	}
	return &Build{Subject: s, binaries: &binaries{dir: dir, pkg: pkg, targets: map[variant]campaign.Target{}}}, nil
}

// As returns the same binaries for another subject, one that differs only in
// its settings.
func (s *Build) As(other Subject) *Build { return &Build{Subject: other, binaries: s.binaries} }

// CopyModule copies a module out of the module cache, so that it can be
// written to.
func CopyModule(ctx context.Context, version, to string) error {
	if err := os.MkdirAll(to, 0o777); err != nil {
		return err
	}
	out, err := goenv.From(ctx).Go(ctx, to, "mod", "download", "-json", version)
	if err != nil {
		return fmt.Errorf("go mod download %s: %w\n%s", version, err, out) // -json prints the cause
	}
	var module struct{ Dir string }
	if err := json.Unmarshal(out, &module); err != nil {
		return fmt.Errorf("go mod download %s: %w", version, err)
	}
	return os.CopyFS(to, os.DirFS(module.Dir))
}

// copyExample copies the example without the results of earlier campaigns.
func copyExample(ctx context.Context, root, to, raft string) error {
	root, err := filepath.Abs(root)
	if err != nil {
		return err
	}
	from := filepath.Join(root, Example)
	err = filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, err := filepath.Rel(from, path)
		switch {
		case err != nil:
			return err
		case name == ".ijongo" || name == filepath.Join("testdata", "fuzz"):
			return filepath.SkipDir
		case d.IsDir():
			return os.MkdirAll(filepath.Join(to, name), 0o777)
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(to, name), text, 0o666)
	})
	if err != nil {
		return fmt.Errorf("%w (run it in the root of ijongo)", err)
	}
	_, err = goenv.From(ctx).Go(ctx, to, "mod", "edit", "-replace=github.com/ijongo/ijongo/runtime="+filepath.Join(root, "runtime"), "-replace="+Module+"="+raft)
	return err
}

// Target is the subject built for an arm of our own engine.
func (s *Build) Target(ctx context.Context, a *Arm) (campaign.Target, error) {
	if t, ok := s.targets[a.build]; ok {
		return t, nil
	}
	o, err := s.options(a.build)
	if err != nil {
		return campaign.Target{}, err
	}
	dir := filepath.Join(s.dir, fmt.Sprint("build-", a.build))
	b, err := build.Build(ctx, s.pkg, o, dir, func(string, ...any) {})
	if err != nil {
		return campaign.Target{}, fmt.Errorf("%s: %w", s.Name, err)
	}
	t := campaign.Target{Binary: b.Path, Dir: s.pkg.Dir, Name: target, MemLimit: campaign.DefaultMemLimit}
	if a.build == blind {
		t.Env = []string{"RAFT_FEEDBACK=off"}
	}
	s.targets[a.build] = t
	return t, nil
}

// options are those that a variant is built with.
func (s *Build) options(v variant) (o build.Options, err error) {
	if v == blind {
		path, err := s.sidecar("blind.ijon", seeded)
		return build.Options{Annotations: []string{path}, Instrument: []string{build.NoCounters}}, err
	}
	o.Annotations, err = filepath.Glob(filepath.Join(s.pkg.Dir, "*.ijon"))
	if v == changed {
		o.Changed = Module + "@" + Version
	}
	if err == nil && v == fineTuples {
		var path string
		path, err = s.sidecar("fine.ijon", fine)
		o.Annotations = append(o.Annotations, path)
	}
	return o, err
}

// sidecar writes an annotation file into the directory of the build.
func (s *Build) sidecar(name string, text []byte) (path string, err error) {
	path = filepath.Join(s.dir, name)
	return path, os.WriteFile(path, text, 0o666)
}
