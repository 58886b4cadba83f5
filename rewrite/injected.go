package rewrite

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// injectedFiles are the package that tells the runtime what is in this program, whose manifest is as
// it will be written. See the variable in runtime/tool/probe/injected.go.
func (prog *program) injectedFiles(manifest []byte) []module.Source {
	pkgs := slices.Concat(prog.pkgs, prog.sited, prog.tests)
	all := prog.injectedInPrograms()
	all.Manifest, all.Counters = fmt.Sprintf("%x", sha256.Sum256(manifest))[:16], len(prog.counters)
	all.Changed, all.Declares, all.Dictionary = prog.changedCounters(), prog.declares, prog.words.Words
	all.Sites, all.NumSites, all.Harness, all.Servers = probe.EncodeSites(prog.sites), len(prog.sites), prog.harness, prog.serverPaths()
	all.Names, all.Limits = prog.constants.Names(), prog.constants.Limits()
	if prog.standsIn {
		all.StandIns = prog.entries
	}
	if !prog.cfg.knowsBinaries() || len(prog.cfg.Programs) == 0 {
		return []module.Source{{Name: "injected.go", Data: injectedFile("", all, pkgs)}}
	}
	inPrograms := ordered.Filter(pkgs, func(p *pkg) bool { return prog.order[p.ID] != 0 })
	return []module.Source{
		{Name: "injected.go", Data: injectedFile("//go:build !"+goenv.ProgramTag+"\n\n", all, pkgs)},
		{Name: "program.go", Data: injectedFile("//go:build "+goenv.ProgramTag+"\n\n", prog.injectedInPrograms(), inPrograms)},
	}
}

// injectedInPrograms returns what a Program has to know in order to report to its harness.
func (prog *program) injectedInPrograms() probe.Injected {
	in := probe.Injected{
		Module:     prog.Main.Path,
		Suspicions: prog.suspicions.compiled,
		Guessed:    prog.guessed,
		Unguiding:  prog.unguiding, Mutants: len(prog.mutants), MutantID: probe.ID(prog.mutantID),
	}
	for _, p := range slices.Concat(prog.pkgs, prog.sited) {
		if prog.order[p.ID] != 0 {
			in.Counters = max(in.Counters, p.part.FirstCounter+len(p.part.Counters))
		}
	}
	for _, a := range prog.annotations.list {
		in.Annotations = append(in.Annotations, a.known())
	}
	for _, g := range prog.groupInfos() {
		in.Groups = append(in.Groups, g.GroupSpec)
	}
	return in
}

// injectedFile defines the variable of the runtime, and the tables of numbers of some packages.
func injectedFile(constraint string, in probe.Injected, pkgs []*pkg) []byte {
	const text = generated + "%[3]spackage injected\n\nimport (\n\t%[1]q\n\t_ \"unsafe\"\n)\n\n//go:linkname injected %[1]s.injected\nvar injected = %#[2]v\n"
	file, n := fmt.Appendf(nil, text, module.Probe, in, constraint), 0
	for _, p := range pkgs {
		for _, t := range p.part.Tables {
			values := strings.TrimPrefix(fmt.Sprintf("%#v", t.Values), "[]int")
			file = fmt.Appendf(file, "\n//go:linkname table%d %s\nvar table%[1]d = [...]probe.%[3]s%s\n", n, t.Symbol, t.Type, values)
			n++
		}
	}
	return file
}

// linkNumbers lets a package have its numbers in tables; see package glue.
func (p *pkg) linkNumbers() {
	suffix := ""
	if p.ForTest != "" { // test files share the names of their package
		suffix = "t"
	}
	p.Link(fmt.Sprintf("%s.of%.8x_", module.Injected, sha256.Sum256([]byte(p.ID))), suffix)
}

// known is what the runtime knows of the annotation: one place, and what was written
// only if the name does not say it all.
func (a *annotation) known() probe.Annotation {
	k := a.Annotation.Annotation
	k.Pos = a.Pos[0]
	if k.Expr = strings.TrimSpace(strings.TrimPrefix(a.Expr, string(a.Verb))); k.Expr == k.Name {
		k.Expr = ""
	}
	return k
}
