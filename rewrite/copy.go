package rewrite

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// complete puts what was edited and added into the copy, once.
func (prog *program) complete(m *Manifest) (*module.Copy, error) {
	if prog.completed {
		return prog.copy, nil
	}
	data, err := prog.encode(m)
	if err != nil {
		return nil, err
	}
	if err := prog.refuseChangedRuntime(prog.cfg.checked.selection.listed); err != nil {
		return nil, err
	}
	runtime, err := prog.runtime()
	if err != nil {
		return nil, err
	}
	all := prog.all()
	for _, q := range all {
		if !q.isRestored {
			q.declareCounters()
			q.part.Files, q.part.Tables = prog.filesToPut(q), q.Tables()
		}
	}
	prog.copy.Portable = prog.cfg.Portable
	prog.copy.ForUser = prog.cfg.ForUser
	prog.copy.Linked = !prog.cfg.Trimpath && slot.Owner(filepath.Dir(prog.cfg.Out)) != ""
	if prog.cfg.Nodes { // a run prints positions of any file, which must not be those of the copy
		prog.copy.AmendRest(func(original string, src []byte) []byte { return prog.copied(prog.Main, original, "", src) })
	}
	for _, q := range all {
		q.mod.Overlaid = prog.cfg.Overlay && golist.InCache(q.Module)
	}
	for _, q := range prog.tests {
		q.mod.Overlaid = false // its tests run in its directory, and may write there
	}
	if err := prog.copy.Require(runtime, prog.injectedFiles(data), prog.cfg.Share); err != nil {
		return nil, err
	}
	for _, q := range all {
		prog.putPackage(q)
	}
	// The program has the hash of the manifest so far. These names must not outdate its stored coverage.
	m.Checks, m.Outlines = prog.statedChecks()
	m.Dependencies = prog.dependencies()
	if len(m.Checks)+len(m.Outlines)+len(m.Dependencies) > 0 {
		data, err = prog.encode(m)
	}
	if err := errors.Join(err, prog.beyond.err); err != nil {
		return nil, err
	}
	prog.copy.Put(module.Manifest, data)
	if len(prog.sites) > 0 {
		prog.copy.Put(sitesFile, []byte(probe.EncodeSites(prog.sites)))
	}
	if err := prog.putOutline(); err != nil {
		return nil, err
	}
	prog.completed = true
	return prog.copy, nil
}

// runtime is the runtime without tests.
func (prog *program) runtime() (list []module.Source, err error) {
	err = fs.WalkDir(prog.cfg.Target, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || isTestFile(name) {
			return err
		}
		src, err := fs.ReadFile(prog.cfg.Target, name)
		if err != nil {
			return err
		}
		switch {
		case name == "files.go": // the copy is not copied again
			return nil
		case name == "cov_counts.go" && !prog.cfg.Counts:
			return nil
		case name == "cov.go" && prog.cfg.Counts: // a vendor directory would keep its own file of this name
			src = []byte("package ijon\n")
		case name == "cov_counts.go": // without its build constraint
			_, src, _ = bytes.Cut(src, []byte("\n\n"))
		}
		list = append(list, module.Source{Name: name, Data: src})
		return nil
	})
	return list, err
}

// putPackage puts edited and added files of a package in place.
func (prog *program) putPackage(p *pkg) {
	for _, f := range p.part.Files {
		if f.IsAdded {
			prog.copy.Add(p.inCopy(f.Name), f.Data)
		} else {
			prog.copy.Edit(p.inCopy(f.Name), f.Data)
		}
	}
}

// filesToPut returns [part.Files].
func (prog *program) filesToPut(p *pkg) (files []partFile) {
	for _, f := range p.edited() {
		if prog.isEdited(f) {
			files = append(files, partFile{Name: filepath.Base(f.name), Data: prog.copied(p.mod, f.name, f.header, f.Bytes(f.tok))})
		}
	}
	add := func(name string, data []byte) { files = append(files, partFile{Name: name, Data: data, IsAdded: true}) }
	if glue := prog.glueFile(p); glue != nil {
		add(p.addedOnce("rt"), glue)
	}
	for _, name := range slices.Sorted(maps.Keys(p.texts)) {
		add(name, prog.addedFile(p, nil, p.Spell(p.texts[name])))
	}
	if p.places != "" {
		add(p.addedOnce("places"), prog.addedFile(p, p.placesNeed, p.Spell(p.places)))
	}
	for _, a := range p.adds {
		add(p.addName(a), prog.copied(prog.Main, a.line.Path(), "", a.src))
	}
	return files
}

var bom = []byte("\xEF\xBB\xBF")

// copied is the content of a file of the copy that says where its original is.
func (prog *program) copied(m *module.Module, original, header string, body []byte) []byte {
	var b bytes.Buffer
	if bytes.HasPrefix(body, bom) {
		b.Write(bom)
		b.WriteByte('\n') // after the mark, the directive would not begin its line
		body = body[len(bom):]
	}
	if prog.cfg.Trimpath {
		// Relative to the file of the copy; go build -trimpath makes the
		// import path of it.
		original = filepath.Base(original)
	} else if prog.cfg.Portable {
		original = portableName(m, original)
	}
	b.WriteString(header + "//line " + original + ":1:1\n")
	b.Write(body)
	return b.Bytes()
}

// portableName returns the name of a module's file as a sealed cluster knows it.
func portableName(m *module.Module, file string) string {
	root := m.Path
	if m.Built != "" {
		root += "@" + m.Built
	}
	rel, err := filepath.Rel(m.Dir, file)
	if err != nil {
		rel = filepath.Base(file)
	}
	return path.Join(wire.SourceRoot, root, filepath.ToSlash(rel))
}

func (prog *program) manifest() *Manifest {
	m := &Manifest{
		Format:      module.Format,
		Module:      prog.Main.Path,
		Packages:    []string{},
		Counters:    append([]*cover.Edge{}, prog.counters...),
		Annotations: []Annotation{},
		Groups:      prog.groupInfos(),
		Skipped:     append([]Skipped{}, prog.skipped...),
		Suspicions:  prog.suspicions.compiled,
		Mutants:     prog.mutants,
		Constants:   prog.changedConstants,
	}
	for _, p := range prog.pkgs {
		m.Packages = append(m.Packages, p.PkgPath)
	}
	slices.Sort(m.Packages)
	for _, p := range prog.tests {
		if prog.cfg.TestFiles && p.outside() {
			m.Packages = append(m.Packages, p.PkgPath)
		}
	}
	for _, a := range prog.annotations.list {
		m.Annotations = append(m.Annotations, a.Annotation)
	}
	if prog.cfg.Hook {
		m.Causes = prog.causes
	}
	m.Sought = m.Lacks(prog.cfg.Awaited)
	m.Warnings = append(annot.Errors{}, prog.faults...)
	m.Dictionary = prog.words.Escaped()
	return m
}

func (prog *program) groupInfos() []covergroup.Info {
	infos := append([]covergroup.Info{}, prog.restoredGroups...)
	for _, g := range prog.groups.Sampled {
		infos = append(infos, g.Info(prog.Program))
	}
	return infos
}

// encode is the manifest as it is written: warnings name files as the rest of
// it does, where the returned one has paths that a person can open.
func (prog *program) encode(m *Manifest) ([]byte, error) {
	written := *m
	written.Warnings = annot.Errors{}
	for _, w := range m.Warnings {
		shown := *w
		shown.Pos.Filename = prog.Show(w.Pos.Filename)
		written.Warnings = append(written.Warnings, &shown)
	}
	var v any = &written
	if prog.cfg.Share {
		// The hash of this manifest tells whether stored coverage is of the same program,
		// which does not depend on the dictionary.
		v = struct {
			*Manifest
			Dictionary any `json:",omitempty"`
		}{Manifest: &written}
	}
	b, err := json.MarshalIndent(v, "", "\t")
	return append(b, '\n'), err
}
