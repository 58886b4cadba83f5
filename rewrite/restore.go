package rewrite

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Cache keeps the parts of the last copy, so that the next one checks and rewrites only the packages that have
// changed. The copy is the same with and without it.
type Cache struct {
	Dir     string // which has nothing else; if it is empty, there is no cache
	Version string // identifies the running program, since no other can use its files
}

// restored is what a plan has from the cache. Each file there is named by a hash of all that it depends on.
type restored struct {
	keys       map[string]string // by ID, of the packages that can be stored
	coupledKey string            // "" if the coupled packages cannot be stored

	parts   map[string]*part // by ID
	coupled *coupledParts    // or nil
}

// coupledParts is the file of the coupled packages.
type coupledParts struct {
	Parts       map[string]*part // by key
	Faults      annot.Errors
	Annotations []byte // a storedAnnotations as JSON: gob would turn an empty list to null, and so change the manifest
}

type storedAnnotations struct {
	List       []Annotation
	Groups     []covergroup.Info
	Suspicions []probe.Suspicion
}

// restore reads the parts that are still valid.
func (prog *program) restore(sel *selection, settings golist.Settings) {
	c, r := prog.cfg, &prog.restored
	if c.Cache.Dir == "" || c.Mutants {
		return
	}
	r.keys, r.coupledKey, r.parts = prog.partKeys(sel, settings), prog.coupledKey(sel), map[string]*part{}
	var stored coupledParts
	if len(c.coupled) == 0 && c.Cache.read(r.coupledKey, &stored) && prog.restoreCoupled(&stored) {
		r.coupled = &stored
	}
	for id, key := range r.keys {
		if p := new(part); !c.coupled[id] && !prog.hasSidecarLines(id) && c.Cache.read(key, p) {
			r.parts[id] = p
		}
	}
	sel.restored = slices.Sorted(maps.Keys(r.parts))
}

// restoreCoupled restores all coupled packages, or reports false if one has changed or a sidecar needs another.
func (prog *program) restoreCoupled(stored *coupledParts) bool {
	parts := map[string]*part{}
	for id, key := range prog.restored.keys {
		if p := stored.Parts[key]; p != nil {
			parts[id] = p
		} else if prog.hasSidecarLines(id) {
			return false
		}
	}
	if len(parts) < len(stored.Parts) {
		return false
	}
	prog.restored.parts = parts
	return true
}

// restoreAnnotations ends a plan whose coupled packages are restored, and which therefore has no annotations yet.
func (prog *program) restoreAnnotations() error {
	var stored storedAnnotations
	err := json.Unmarshal(prog.restored.coupled.Annotations, &stored)
	for _, a := range stored.List {
		prog.annotations.add(&annotation{Annotation: a})
	}
	prog.restoredGroups, prog.suspicions.compiled, prog.faults = stored.Groups, stored.Suspicions, prog.restored.coupled.Faults
	return err
}

// partKeys returns [restored.keys]. It leaves out a harness, of which several passes need the syntax, and a package in
// which a scenario asks for sites.
func (prog *program) partKeys(sel *selection, settings golist.Settings) map[string]string {
	sources, common, d := newExportCache(settings, prog.cfg.Compiler.Flags), prog.commonKey(), &prog.determinism
	usesRuntime := dependents(sel.listed, inRuntime)
	keys := map[string]string{}
	for p := range packages.Postorder(sel.listed) {
		isSited := slices.Contains(sel.sited, p.ID)
		isSelected := sel.has(p.ID) || isSited || slices.Contains(sel.seeded, p.ID)
		if !isSelected || usesRuntime[p.ID] || slices.Contains(sel.tested, p.ID) || prog.hasPlace(p) {
			continue
		}
		keys[p.ID] = hashOf(func(w io.Writer) {
			fmt.Fprintln(w, common, sources.file(p), p.EmbedFiles)
			fmt.Fprintln(w, sel.has(p.ID), isSited, prog.counted[p.ID], prog.serving[p.ID], prog.links(p.ID), prog.order[p.ID] > 0, d.distant[p.ID])
			if !golist.InCache(p.Module) {
				names, err := module.Sources(p.Dir, ".go") // those of tests and other builds too
				fmt.Fprintln(w, err)                       // planning the package reports it
				for _, name := range slices.Concat(names, p.OtherFiles) {
					golist.AddFile(w, name)
				}
			}
		})
	}
	return keys
}

// commonKey returns a hash of the settings on which every part depends.
func (prog *program) commonKey() string {
	c, d := *prog.cfg, &prog.determinism
	c.Patterns, c.Sidecars, c.Awaited, c.Aims, c.Before = nil, nil, nil, nil, nil // they select or couple packages
	c.Target, c.Logf, c.Compiler.Progress, c.planning = nil, nil, nil, planning{}
	return hashOf(func(w io.Writer) {
		fmt.Fprintf(w, "%#v\n", c)
		fmt.Fprintln(w, prog.Main.Path, prog.Main.Dir, len(prog.harness) > 0, d.on, d.ofNodes, d.realClock)
		for _, sp := range prog.sidecarPackages() {
			for _, line := range sp.Consts {
				fmt.Fprintln(w, sp.Path, line.Subject(), line.Value.Text)
			}
		}
	})
}

// coupledKey returns [restored.coupledKey]. It has the imports, because they decide which packages are coupled.
func (prog *program) coupledKey(sel *selection) string {
	c := prog.cfg
	hasOtherInputs := c.Before != nil || len(c.Aims) > 0 || len(c.Dictionaries) > 0 || c.hasSuggestions || prog.hasConstLines()
	if hasOtherInputs {
		return ""
	}
	return hashOf(func(w io.Writer) {
		fmt.Fprintln(w, c.Awaited, prog.versions, sel.roots, sel.tested, sel.others, sel.sited, sel.seeded)
		for _, name := range c.Sidecars {
			golist.AddFile(w, name)
		}
		for _, sp := range prog.sidecarPackages() {
			for _, line := range sp.Adds {
				golist.AddFile(w, line.Path())
			}
		}
		var imports []string
		for p := range packages.Postorder(sel.listed) {
			for _, q := range p.Imports {
				if q.Module != nil {
					imports = append(imports, p.ID+" "+q.ID)
				}
			}
		}
		slices.Sort(imports)
		fmt.Fprintln(w, imports)
	})
}

func hashOf(write func(io.Writer)) string {
	h := sha256.New()
	write(h)
	return fmt.Sprintf("%.16x", h.Sum(nil))
}

// store leaves the parts of a completed plan in the cache, and no others.
func (prog *program) store(m *Manifest) error {
	c, r := prog.cfg, &prog.restored
	if r.keys == nil {
		return nil
	}
	files := map[string]any{} // nil for a file that is there already
	coupled := &coupledParts{Parts: map[string]*part{}, Faults: prog.faults}
	for _, p := range prog.all() {
		switch key := r.keys[p.ID]; {
		case key == "":
		case c.coupled[p.ID]:
			coupled.Parts[key] = p.part
		case p.isRestored:
			files[key] = nil
		default:
			files[key] = p.part
		}
	}
	hasAllCoupled := len(coupled.Parts) == len(c.coupled) && len(c.coupled) > 0
	switch {
	case r.coupled != nil:
		files[r.coupledKey] = nil
	case hasAllCoupled && r.coupledKey != "" && !c.lookedBeyond:
		data, err := json.Marshal(storedAnnotations{m.Annotations, m.Groups, m.Suspicions})
		if err != nil {
			return err
		}
		if isExact := !bytes.Contains(data, []byte(`\ufffd`)); isExact { // JSON has no invalid UTF-8
			coupled.Annotations, files[r.coupledKey] = data, coupled
		}
	}
	return c.Cache.keepOnly(files)
}

// read reports whether the cache has a file that can be decoded into v.
func (c Cache) read(key string, v any) bool {
	data, err := os.ReadFile(filepath.Join(c.Dir, key))
	return err == nil && gob.NewDecoder(bytes.NewReader(data)).Decode(v) == nil
}

// keepOnly writes the values that are not nil, and removes the files that have no key.
func (c Cache) keepOnly(files map[string]any) error {
	if err := os.MkdirAll(c.Dir, 0o777); err != nil {
		return err
	}
	old, err := os.ReadDir(c.Dir)
	for _, file := range old {
		if _, isKept := files[file.Name()]; !isKept {
			err = errors.Join(err, os.Remove(filepath.Join(c.Dir, file.Name())))
		}
	}
	for key, v := range files {
		if v == nil {
			continue
		}
		var data bytes.Buffer
		if err := gob.NewEncoder(&data).Encode(v); err != nil {
			return err
		}
		err = errors.Join(err, wholefile.Write(filepath.Join(c.Dir, key), data.Bytes(), 0o644))
	}
	return err
}
