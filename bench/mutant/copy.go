package mutant

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// The faults are written for Module at Version.
const (
	Module  = "go.etcd.io/raft/v3"
	Version = "v3.7.0"
)

// The harnesses of Module, from the root of ijongo.
const (
	Simulator = "bench/raftsim"
	Example   = "examples/etcd-raft"
)

// ReadFile parses the rules in a file.
func ReadFile(name string) ([]Mutant, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return Parse(name, f)
}

// Copy copies the module with the fault, and a harness that uses that copy, into dir. It returns the
// directory of the harness. Root is that of ijongo. A mutant without edits is the unmodified module.
func (m *Mutant) Copy(ctx context.Context, root, harness, dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	raft, example := filepath.Join(dir, "raft"), filepath.Join(dir, "example")
	if err := CopyModule(ctx, Module+"@"+Version, raft); err != nil {
		return "", err
	}
	if err := m.Apply(raft); err != nil {
		return "", err
	}
	return example, CopyHarness(ctx, root, harness, example, Module, raft)
}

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

// CopyHarness copies a harness without the results of earlier campaigns. The copy takes a module from moduleDir.
func CopyHarness(ctx context.Context, root, harness, to, module, moduleDir string) error {
	root, err := filepath.Abs(root)
	if err != nil {
		return err
	}
	from := filepath.Join(root, harness)
	err = filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, err := filepath.Rel(from, path)
		switch {
		case err != nil:
			return err
		case name == ".ijongo" || name == filepath.Join("testdata", "fuzz") || name == filepath.Join("testdata", "scenarios"):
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
	_, err = goenv.From(ctx).Go(ctx, to, "mod", "edit", "-replace=github.com/ijongo/ijongo/runtime="+filepath.Join(root, "runtime"), "-replace="+module+"="+moduleDir)
	return err
}
