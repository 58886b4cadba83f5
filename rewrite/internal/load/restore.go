package load

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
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
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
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
	Keys       map[string]string // by ID, of the packages that can be stored
	CoupledKey string            // "" if the coupled packages cannot be stored

	parts   map[string]*Part // by ID
	Coupled *CoupledParts    // or nil
}

// CoupledParts is the file of the coupled packages.
type CoupledParts struct {
	Parts       map[string]*Part // by key
	Faults      annot.Errors
	Annotations []byte // a storedAnnotations as JSON: gob would turn an empty list to null, and so change the manifest
}

type StoredAnnotations struct {
	List       []manifest.Annotation
	Groups     []covergroup.Info
	Suspicions []probe.Suspicion
}

// restore reads the parts that are still valid.
func (ld *loader) restore(sel *selection, settings golist.Settings) {
	c, r := ld.Config, &ld.Restored
	if c.Cache.Dir == "" || c.Mutants {
		return
	}
	r.Keys, r.CoupledKey, r.parts = ld.partKeys(sel, settings), ld.coupledKey(sel), map[string]*Part{}
	var stored CoupledParts
	if len(c.Coupled) == 0 && c.Cache.read(r.CoupledKey, &stored) && ld.restoreCoupled(&stored) {
		r.Coupled = &stored
	}
	for id, key := range r.Keys {
		if p := new(Part); !c.Coupled[id] && !ld.HasSidecarLines(id) && c.Cache.read(key, p) {
			r.parts[id] = p
		}
	}
	sel.restored = slices.Sorted(maps.Keys(r.parts))
}

// restoreCoupled restores all coupled packages, or reports false if one has changed or a sidecar needs another.
func (ld *loader) restoreCoupled(stored *CoupledParts) bool {
	parts := map[string]*Part{}
	for id, key := range ld.Restored.Keys {
		if p := stored.Parts[key]; p != nil {
			parts[id] = p
		} else if ld.HasSidecarLines(id) {
			return false
		}
	}
	if len(parts) < len(stored.Parts) {
		return false
	}
	ld.Restored.parts = parts
	return true
}

// partKeys returns [restored.keys]. It leaves out a harness, of which several passes need the syntax, and a package in
// which a scenario asks for sites.
func (ld *loader) partKeys(sel *selection, settings golist.Settings) map[string]string {
	sources, common, d := typecheck.NewExportCache(settings, ld.Config.Compiler.Flags), ld.commonKey(), &ld.Determinism
	usesRuntime := Dependents(sel.Listed, typecheck.InRuntime)
	keys := map[string]string{}
	for p := range packages.Postorder(sel.Listed) {
		isSited := slices.Contains(sel.sited, p.ID)
		isSelected := sel.Has(p.ID) || isSited || slices.Contains(sel.seeded, p.ID)
		if !isSelected || usesRuntime[p.ID] || slices.Contains(sel.tested, p.ID) || ld.hasPlace(p) {
			continue
		}
		keys[p.ID] = hashOf(func(w io.Writer) {
			fmt.Fprintln(w, common, sources.File(p), p.EmbedFiles)
			fmt.Fprintln(w, sel.Has(p.ID), isSited, ld.Counted[p.ID], ld.Serving[p.ID], ld.Links(p.ID), ld.Order[p.ID] > 0, d.Distant[p.ID])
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
func (ld *loader) commonKey() string {
	c, d := *ld.Config, &ld.Determinism
	c.Patterns, c.Sidecars, c.Awaited, c.Aims, c.Before = nil, nil, nil, nil, nil // they select or couple packages
	c.Target, c.Logf, c.Compiler.Progress, c.Loaded, c.planning = nil, nil, nil, nil, planning{}
	return hashOf(func(w io.Writer) {
		fmt.Fprintf(w, "%#v\n", c)
		fmt.Fprintln(w, ld.Main.Path, ld.Main.Dir, len(ld.Harness) > 0, d.On, d.OfNodes, d.RealClock)
		for _, sp := range ld.sidecarPackages() {
			for _, line := range sp.Consts {
				fmt.Fprintln(w, sp.Path, line.Subject(), line.Value.Text)
			}
		}
	})
}

// coupledKey returns [restored.coupledKey]. It has the imports, because they decide which packages are coupled.
func (ld *loader) coupledKey(sel *selection) string {
	c := ld.Config
	hasOtherInputs := c.Before != nil || len(c.Aims) > 0 || len(c.Dictionaries) > 0 || c.HasSuggestions || ld.hasConstLines()
	if hasOtherInputs {
		return ""
	}
	return hashOf(func(w io.Writer) {
		fmt.Fprintln(w, c.Awaited, ld.Versions, sel.Roots, sel.tested, sel.others, sel.sited, sel.seeded)
		for _, name := range c.Sidecars {
			golist.AddFile(w, name)
		}
		for _, sp := range ld.sidecarPackages() {
			for _, line := range sp.Adds {
				golist.AddFile(w, line.Path())
			}
		}
		var imports []string
		for p := range packages.Postorder(sel.Listed) {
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

// read reports whether the cache has a file that can be decoded into v.
func (c Cache) read(key string, v any) bool {
	data, err := os.ReadFile(filepath.Join(c.Dir, key))
	return err == nil && gob.NewDecoder(bytes.NewReader(data)).Decode(v) == nil
}

// KeepOnly writes the values that are not nil, and removes the files that have no key.
func (c Cache) KeepOnly(files map[string]any) error {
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
