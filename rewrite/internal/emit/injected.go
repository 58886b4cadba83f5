package emit

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// injectedFiles are the package that tells the runtime what is in this program, whose manifest is as
// it will be written. See the variable in runtime/tool/probe/injected.go.
func (em *Emitter) injectedFiles(manifest []byte) []module.Source {
	pkgs := slices.Concat(em.Pkgs, em.Sited, em.TestPkgs)
	all := em.injectedInPrograms()
	all.Manifest, all.Counters = fmt.Sprintf("%x", sha256.Sum256(manifest))[:16], len(em.Counter.Counters)
	all.Changed, all.Declares, all.Dictionary = em.Aimer.ChangedCounters(), em.Declares, em.WordList.Words.Words
	all.Sites, all.NumSites, all.Harness, all.Servers = probe.EncodeSites(em.Siter.Sites), len(em.Siter.Sites), em.Harness, em.ServerPaths()
	all.Names, all.Limits = em.WordList.Constants.Names(), em.WordList.Constants.Limits()
	if em.Siter.Guesses {
		all.Guesses = em.Siter.Entries
	}
	if !em.Config.KnowsBinaries() || len(em.Config.Programs) == 0 {
		return []module.Source{{Name: "injected.go", Data: injectedFile("", all, pkgs)}}
	}
	inPrograms := ordered.Filter(pkgs, func(p *load.Package) bool { return em.Order[p.ID] != 0 })
	return []module.Source{
		{Name: "injected.go", Data: injectedFile("//go:build !"+goenv.ProgramTag+"\n\n", all, pkgs)},
		{Name: "program.go", Data: injectedFile("//go:build "+goenv.ProgramTag+"\n\n", em.injectedInPrograms(), inPrograms)},
	}
}

// injectedInPrograms returns what a Program has to know in order to report to its harness.
func (em *Emitter) injectedInPrograms() probe.Injected {
	in := probe.Injected{
		Module:     em.Main.Path,
		Suspicions: em.Stager.Suspicions.Compiled,
		Guessed:    em.Registry.Guessed,
		Unguiding:  em.Counter.Unguiding, Mutants: len(em.Planter.Mutants), MutantID: probe.ID(em.Planter.MutantID),
	}
	for _, p := range slices.Concat(em.Pkgs, em.Sited) {
		if em.Order[p.ID] != 0 {
			in.Counters = max(in.Counters, p.Part.FirstCounter+len(p.Part.Counters))
		}
	}
	for _, a := range em.Registry.Annotations.List {
		in.Annotations = append(in.Annotations, a.Known())
	}
	for _, g := range em.Registry.GroupInfos() {
		in.Groups = append(in.Groups, g.GroupSpec)
	}
	return in
}

// injectedFile defines the variable of the runtime, and the tables of numbers of some packages.
func injectedFile(constraint string, in probe.Injected, pkgs []*load.Package) []byte {
	const text = generated + "%[3]spackage injected\n\nimport (\n\t%[1]q\n\t_ \"unsafe\"\n)\n\n//go:linkname injected %[1]s.injected\nvar injected = %#[2]v\n"
	file, n := fmt.Appendf(nil, text, module.Probe, in, constraint), 0
	for _, p := range pkgs {
		for _, t := range p.Part.Tables {
			values := strings.TrimPrefix(fmt.Sprintf("%#v", t.Values), "[]int")
			file = fmt.Appendf(file, "\n//go:linkname table%d %s\nvar table%[1]d = [...]probe.%[3]s%s\n", n, t.Symbol, t.Type, values)
			n++
		}
	}
	return file
}
