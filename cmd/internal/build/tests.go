package build

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A TestCopy is an instrumented copy in which go test runs. Tests read and write any file there, so
// the copy is restored for each run. Its slot keeps only the edits, and the binaries that go test has linked.
type TestCopy struct {
	Manifest *manifest.Manifest
	Binaries string // a directory for the flag -o, which lasts until Release

	lease      *lease.Lease
	key        string
	isRestored bool // from stored edits, so the key covers all of its source
}

// IsVetted reports whether [TestCopy.NoteVetted] has been called for the same source and flags.
func (t *TestCopy) IsVetted(flags []string) bool {
	text, err := os.ReadFile(filepath.Join(t.lease.Dir, vettedFile))
	return t.isRestored && err == nil && string(text) == t.keyWith(flags)
}

// NoteVetted notes that go test with some flags has passed, and so has its go vet.
func (t *TestCopy) NoteVetted(flags []string) error {
	return os.WriteFile(filepath.Join(t.lease.Dir, vettedFile), []byte(t.keyWith(flags)), 0o644)
}

func (t *TestCopy) keyWith(flags []string) string { return fmt.Sprintf("%q %q", t.key, flags) }

// Release lets other commands use the slot of t.
func (t *TestCopy) Release() { t.lease.Release() }

// The files in the slot of a TestCopy.
const (
	editsFile   = "edits"
	vettedFile  = "vetted"
	binariesDir = "binaries"
)

// storedEdits is the content of editsFile. Only the program that has written it has its key.
type storedEdits struct {
	Key      string
	Edits    *module.Edits
	Manifest []byte // as JSON; that of the copy has other paths in its warnings
}

// CopyForTests writes the copy of a module that c describes, and calls instrumenting first unless the
// edits of the last time will do. The key has the directories, Patterns, Programs, Sidecars and Overlay of c, so its
// other fields have to be the same in all calls for a module.
func CopyForTests(ctx context.Context, m *module.Build, c rewrite.Config, instrumenting func()) (*TestCopy, error) {
	c.Overlay = c.Overlay && canOverlay(goenv.From(ctx))
	o := Options{Annotations: append([]string{}, c.Sidecars...)}
	if err := o.complete(c.Dir); err != nil {
		return nil, err
	}
	l, key, err := o.list(ctx, c.Dir, slices.Concat(c.Patterns, c.Programs))
	if err != nil {
		return nil, err
	}
	key = fmt.Sprintln(key, c.Out, c.Programs, c.Overlay, m.TopFolder())
	store, err := storeFor(ctx, filepath.Join(filepath.Dir(c.Out), "build"))
	if err != nil {
		return nil, err
	}
	slot, err := store.Take(m.Main.Dir, fmt.Sprintln("test", c.Out, c.Dir, c.Patterns, o.purpose(goenv.From(ctx))))
	if err != nil {
		return nil, err
	}
	t := &TestCopy{Binaries: filepath.Join(slot.Dir, binariesDir), lease: slot, key: key}
	file := filepath.Join(slot.Dir, editsFile)
	if s := readEdits(file, key); s != nil && json.Unmarshal(s.Manifest, &t.Manifest) == nil {
		t.isRestored, err = true, s.Edits.Apply(ctx, *m)
	} else {
		instrumenting()
		if c.Cache, err = cacheIn(slot.Dir); err == nil {
			t.Manifest, err = instrumentAndStore(l.Context(ctx), c, file, key)
		}
	}
	if err != nil {
		t.Release()
		return nil, err
	}
	return t, nil
}

// readEdits returns what a file has, or nil unless that has the key and can be used.
func readEdits(file, key string) (s *storedEdits) {
	data, err := os.ReadFile(file)
	if err != nil || gob.NewDecoder(bytes.NewReader(data)).Decode(&s) != nil || s.Key != key || !s.Edits.Usable() {
		return nil
	}
	return s
}

// instrumentAndStore writes the copy, and its edits to a file if the key covers all that they depend on.
func instrumentAndStore(ctx context.Context, c rewrite.Config, file, key string) (*manifest.Manifest, error) {
	defer collectLessHere()()
	plan, err := rewrite.NewPlan(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := plan.Err(); err != nil {
		return nil, err
	}
	if err := plan.Write(ctx); err != nil {
		return nil, err
	}
	s := storedEdits{Key: key}
	if s.Edits, err = plan.Edits(); s.Edits == nil || err != nil {
		return plan.Manifest, err
	}
	if s.Manifest, err = json.Marshal(plan.Manifest); err != nil {
		return nil, err
	}
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(s); err != nil {
		return nil, err
	}
	return plan.Manifest, wholefile.Write(file, data.Bytes(), 0o644)
}
