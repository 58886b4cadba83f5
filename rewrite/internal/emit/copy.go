package emit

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
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/count"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/simulate"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Emitter makes the manifest and the copy of what the passes have planned.
type Emitter struct {
	*load.Code
	Watcher    *annotate.Watcher
	Aimer      *annotate.Aimer
	Counter    *count.Counter
	Determiner *simulate.Determiner
	Planter    *simulate.Planter
	Registry   *annotate.Registry
	Siter      *simulate.Siter
	Stager     *annotate.Stager
	WordList   *simulate.WordList

	Output    *module.Copy
	completed bool // whether what is edited and added is in the copy
}

// Complete puts what was edited and added into the copy, once.
func (em *Emitter) Complete(m *manifest.Manifest) (*module.Copy, error) {
	if em.completed {
		return em.Output, nil
	}
	data, err := em.encode(m)
	if err != nil {
		return nil, err
	}
	if err := em.refuseChangedRuntime(em.Config.Checked.Selection.Listed); err != nil {
		return nil, err
	}
	runtime, err := em.runtime()
	if err != nil {
		return nil, err
	}
	all := em.All()
	for _, q := range all {
		if !q.IsRestored {
			count.DeclareCounters(q)
			q.Part.Files, q.Part.Tables = em.filesToPut(q), q.Tables()
		}
	}
	em.Output.Portable = em.Config.Portable
	em.Output.ForUser = em.Config.ForUser
	em.Output.Linked = !em.Config.Trimpath && slot.Owner(filepath.Dir(em.Config.Out)) != ""
	if em.Config.Nodes { // a run prints positions of any file, which must not be those of the copy
		em.Output.AmendRest(func(original string, src []byte) []byte { return em.copied(em.Main, original, "", src) })
	}
	for _, q := range all {
		q.Mod.Overlaid = em.Config.Overlay && golist.InCache(q.Module)
	}
	for _, q := range em.TestPkgs {
		q.Mod.Overlaid = false // its tests run in its directory, and may write there
	}
	if err := em.Output.Require(runtime, em.injectedFiles(data), em.Config.Share); err != nil {
		return nil, err
	}
	for _, q := range all {
		em.putPackage(q)
	}
	// The program has the hash of the manifest so far. These names must not outdate its stored coverage.
	m.Checks, m.Outlines = em.statedChecks()
	m.Dependencies = em.Dependencies()
	if len(m.Checks)+len(m.Outlines)+len(m.Dependencies) > 0 {
		data, err = em.encode(m)
	}
	if err := errors.Join(err, em.Beyond.Err); err != nil {
		return nil, err
	}
	em.Output.Put(module.Manifest, data)
	if len(em.Siter.Sites) > 0 {
		em.Output.Put(manifest.SitesFile, []byte(probe.EncodeSites(em.Siter.Sites)))
	}
	if err := em.putOutline(); err != nil {
		return nil, err
	}
	em.completed = true
	return em.Output, nil
}

// The runtime has one of these two files, for counters of 8 or of 32 bits.
const (
	narrowCounters = "tool/probe/cov.go"
	wideCounters   = "tool/probe/cov_counts.go"
)

// runtime is the runtime without tests.
func (em *Emitter) runtime() (list []module.Source, err error) {
	err = fs.WalkDir(em.Config.Target, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || gocode.IsTestFile(name) {
			return err
		}
		src, err := fs.ReadFile(em.Config.Target, name)
		if err != nil {
			return err
		}
		switch {
		case name == "files.go": // the copy is not copied again
			return nil
		case name == wideCounters && !em.Config.Counts:
			return nil
		case name == narrowCounters && em.Config.Counts: // a vendor directory would keep its own file of this name
			src = []byte("package probe\n")
		case name == wideCounters: // without its build constraint
			_, src, _ = bytes.Cut(src, []byte("\n\n"))
		}
		list = append(list, module.Source{Name: name, Data: src})
		return nil
	})
	return list, err
}

// putPackage puts edited and added files of a package in place.
func (em *Emitter) putPackage(p *load.Package) {
	for _, f := range p.Part.Files {
		if f.IsAdded {
			em.Output.Add(p.InCopy(f.Name), f.Data)
		} else {
			em.Output.Edit(p.InCopy(f.Name), f.Data)
		}
	}
}

// filesToPut returns the files of a [load.Part].
func (em *Emitter) filesToPut(p *load.Package) (files []load.PartFile) {
	for _, f := range p.Edited() {
		if em.IsEdited(f) {
			files = append(files, load.PartFile{Name: filepath.Base(f.Name), Data: em.copied(p.Mod, f.Name, f.Header, f.Bytes(f.Tok))})
		}
	}
	add := func(name string, data []byte) {
		files = append(files, load.PartFile{Name: name, Data: data, IsAdded: true})
	}
	if glue := em.glueFile(p); glue != nil {
		add(p.AddedOnce("rt"), glue)
	}
	for _, name := range slices.Sorted(maps.Keys(p.Texts)) {
		add(name, em.addedFile(p, nil, p.Spell(p.Texts[name])))
	}
	if p.Places != "" {
		add(p.AddedOnce("places"), em.addedFile(p, p.PlacesNeed, p.Spell(p.Places)))
	}
	for _, a := range p.Adds {
		add(p.AddName(a), em.copied(em.Main, a.Line.Path(), "", a.Src))
	}
	return files
}

var bom = []byte("\xEF\xBB\xBF")

// copied is the content of a file of the copy that says where its original is.
func (em *Emitter) copied(m *module.Module, original, header string, body []byte) []byte {
	var b bytes.Buffer
	if bytes.HasPrefix(body, bom) {
		b.Write(bom)
		b.WriteByte('\n') // after the mark, the directive would not begin its line
		body = body[len(bom):]
	}
	if em.Config.Trimpath {
		// Relative to the file of the copy; go build -trimpath makes the
		// import path of it.
		original = filepath.Base(original)
	} else if em.Config.Portable {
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

func (em *Emitter) Manifest() *manifest.Manifest {
	m := &manifest.Manifest{
		Format:      module.Format,
		Module:      em.Main.Path,
		Packages:    []string{},
		Counters:    append([]*cover.Edge{}, em.Counter.Counters...),
		Annotations: []manifest.Annotation{},
		Groups:      em.Registry.GroupInfos(),
		Skipped:     append([]manifest.Skipped{}, em.Skipped...),
		Suspicions:  em.Stager.Suspicions.Compiled,
		Mutants:     em.Planter.Mutants,
		Constants:   em.ChangedConstants,
	}
	for _, p := range em.Pkgs {
		m.Packages = append(m.Packages, p.PkgPath)
	}
	slices.Sort(m.Packages)
	for _, p := range em.TestPkgs {
		if em.Config.TestFiles && p.Outside() {
			m.Packages = append(m.Packages, p.PkgPath)
		}
	}
	for _, a := range em.Registry.Annotations.List {
		m.Annotations = append(m.Annotations, a.Annotation)
	}
	if em.Config.Hook {
		m.Causes = em.Determiner.Causes
	}
	m.Sought = m.Lacks(em.Config.Awaited)
	m.Warnings = append(annot.Errors{}, em.Faults...)
	m.Dictionary = em.WordList.Words.Escaped()
	return m
}

// encode is the manifest as it is written: warnings name files as the rest of
// it does, where the returned one has paths that a person can open.
func (em *Emitter) encode(m *manifest.Manifest) ([]byte, error) {
	written := *m
	written.Warnings = annot.Errors{}
	for _, w := range m.Warnings {
		shown := *w
		shown.Pos.Filename = em.Show(w.Pos.Filename)
		written.Warnings = append(written.Warnings, &shown)
	}
	var v any = &written
	if em.Config.Share {
		// The hash of this manifest shows whether stored coverage is of the same program,
		// which does not depend on the dictionary.
		v = struct {
			*manifest.Manifest
			Dictionary any `json:",omitempty"`
		}{Manifest: &written}
	}
	b, err := json.MarshalIndent(v, "", "\t")
	return append(b, '\n'), err
}

// Begin lists the files of the modules that are copied.
func (em *Emitter) Begin() (err error) {
	if em.Output, err = em.Build.Copy(em.Config.Out); err != nil {
		return err
	}
	for _, name := range em.Output.Odd {
		em.Skip(name, "not a regular file, directory or link")
	}
	return nil
}

// Store leaves the parts of a completed plan in the cache, and no others.
func (em *Emitter) Store(m *manifest.Manifest) error {
	c, r := em.Config, &em.Restored
	if r.Keys == nil {
		return nil
	}
	files := map[string]any{} // nil for a file that is there already
	coupled := &load.CoupledParts{Parts: map[string]*load.Part{}, Faults: em.Faults}
	for _, p := range em.All() {
		switch key := r.Keys[p.ID]; {
		case key == "":
		case c.Coupled[p.ID]:
			coupled.Parts[key] = p.Part
		case p.IsRestored:
			files[key] = nil
		default:
			files[key] = p.Part
		}
	}
	hasAllCoupled := len(coupled.Parts) == len(c.Coupled) && len(c.Coupled) > 0
	switch {
	case r.Coupled != nil:
		files[r.CoupledKey] = nil
	case hasAllCoupled && r.CoupledKey != "" && !c.LookedBeyond:
		data, err := json.Marshal(load.StoredAnnotations{List: m.Annotations, Groups: m.Groups, Suspicions: m.Suspicions})
		if err != nil {
			return err
		}
		if isExact := !bytes.Contains(data, []byte(`\ufffd`)); isExact { // JSON has no invalid UTF-8
			coupled.Annotations, files[r.CoupledKey] = data, coupled
		}
	}
	return c.Cache.KeepOnly(files)
}
