package rewrite

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
)

// injectedFile is the package that tells the runtime what is in this program,
// whose manifest is as it will be written. See the variable in runtime/injected.go.
func (prog *program) injectedFile(manifest []byte) []byte {
	all := ijon.Injected{
		Module: prog.Main.Path, Manifest: fmt.Sprintf("%x", sha256.Sum256(manifest))[:16],
		Counters: len(prog.counters), Changed: prog.changedCounters(), Declares: prog.declares, Dictionary: prog.words.Words,
		Sites: ijon.EncodeSites(prog.sites), NumSites: len(prog.sites), Harness: prog.harness, Runtime: prog.Main.Runtime,
		Names: prog.constants.Names(), Limits: prog.constants.Limits(),
		Unguiding: prog.unguiding, Servers: prog.serverPaths(), Mutants: len(prog.mutants), MutantID: ijon.ID(prog.mutantID),
	}
	if prog.standsIn {
		all.StandIns = prog.entries
	}
	for _, a := range prog.annotations.list {
		all.Annotations = append(all.Annotations, a.known())
	}
	for _, g := range prog.groups.Sampled {
		all.Groups = append(all.Groups, g.Spec)
	}
	const text = generated + "package injected\n\nimport (\n\tijon %[1]q\n\t_ \"unsafe\"\n)\n\n//go:linkname injected %[1]s.injected\nvar injected = %#[2]v\n"
	return fmt.Appendf(nil, text, module.Runtime, all)
}

// known is what the runtime knows of the annotation: one place, and what was written
// only if the name does not say it all.
func (a *annotation) known() ijon.Annotation {
	k := a.Annotation.Annotation
	k.Pos = a.Pos[0]
	if k.Expr = strings.TrimSpace(strings.TrimPrefix(a.Expr, string(a.Verb))); k.Expr == k.Name {
		k.Expr = ""
	}
	return k
}
