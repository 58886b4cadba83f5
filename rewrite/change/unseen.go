package change

import (
	"cmp"
	"go/ast"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change/mirror"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An Unseen is a change of a build for which no probe reports whether a run has tested it.
type Unseen struct {
	File  string // absolute; it may be a directory, or may no longer exist
	Place string // as in kv.sum_amd64.s; the user accepts the change by this name
	Why   string
	Line  int // or 0 for the whole file
}

var notInPlace = regexp.MustCompile(`[^\pL\pN_.]`)

// NewUnseen returns an Unseen whose place has only the characters that the name of a function can have.
func NewUnseen(file, place, why string) Unseen {
	return Unseen{File: file, Place: notInPlace.ReplaceAllString(place, "_"), Why: why}
}

func (s *Set) addUnseen(file, place, why string) {
	s.Unseen = ordered.Add(s.Unseen, NewUnseen(file, place, why))
}

// findUnseen adds the changes of a build that are not in its Go functions and declarations.
func (s *Set) findUnseen(l *golist.Listing) {
	packages := linked(l)
	reads := map[string]bool{}
	for _, p := range packages {
		for _, name := range p.Sources() {
			reads[name] = true
		}
		s.findUnseenIn(p)
	}
	isRead := func(dir string) bool {
		return slices.ContainsFunc(packages, func(p *golist.Package) bool { return fspath.Within(dir, p.Dir) })
	}
	for _, dir := range slices.Sorted(maps.Keys(s.Base.Hidden)) {
		if hidden := s.Base.Hidden[dir]; hidden.IsMissing || isRead(dir) {
			s.addUnseen(dir, "submodule."+filepath.Base(dir), hidden.Why)
		}
	}
	withC := ordered.Find(packages, func(p *golist.Package) bool {
		return !golist.InCache(p.Module) && len(p.CgoFiles)+len(p.OtherSources()) > 0
	})
	ignored := ordered.Find(slices.Sorted(maps.Keys(reads)), func(name string) bool {
		return s.Base.IsIgnored(name) && !mirror.IsHarness(name) && filepath.Dir(name) != l.Dir
	})
	for _, name := range s.Names() {
		place := "file." + filepath.Base(name)
		switch {
		case reads[name] || filepath.Ext(name) == ".go" || selectsModules(s.Base.Changed[name]):
		case fspath.IsDir(name) && isRead(name) && s.Base.Hidden[name].Why == "":
			s.addUnseen(name, place, "a symbolic link to the directory of a package has changed")
		case withC != nil && slices.Contains(includedExtensions, filepath.Ext(name)):
			s.addUnseen(name, place, "the C or assembly of "+withC.Path()+" may include it, and no run counts that code")
		case ignored != "" && !isDocument(s.Base.Changed[name]):
			s.addUnseen(name, place, "the build reads "+filepath.Base(ignored)+", which git ignores, and which may be generated from this file")
		}
	}
}

// includedExtensions are those of the files that C and assembly can read from any directory.
var includedExtensions = strings.Fields(".h .hh .hpp .hxx .inc .def .c .cc .cpp .cxx .a .so .o")

var document = regexp.MustCompile(`(?i)\.(md|rst|txt|adoc|png|jpe?g|svg|gif|pdf|ijon|scenario|diff|patch|sum)$|(^|/)(\.|testdata/|docs?/|licen[cs]e|readme)`)

// isDocument reports whether a path is that of a file from which no code is generated.
func isDocument(path string) bool { return document.MatchString(path) }

// findUnseenIn is findUnseen for the files in the directory of a package.
func (s *Set) findUnseenIn(p *golist.Package) {
	add := func(name, why string) { s.addUnseen(name, p.Name+"."+filepath.Base(name), why) }
	for _, name := range s.byDir[p.Dir] {
		v := s.files[name]
		switch isOther := golist.IsSource(name) && filepath.Ext(name) != ".go"; {
		case isOther && (v.wasBuilt || slices.Contains(p.OtherSources(), filepath.Base(name))):
			add(name, "no run counts code in C or assembly")
		case !isTest(name) && v.old != nil && v.now != nil && !isSameLanguage(v.old.language(p), v.now.language(p)):
			add(name, "its build constraint selects another version of Go, in which its code has another meaning")
		}
	}
	old, now := s.sources(p.Dir, false)
	s.Unseen = append(s.Unseen, changedInitializers(p.Name, old, now)...)
	count := map[string]int{} // how many more of an effect the new files have
	for files, n := range map[*[]*source]int{&old: -1, &now: 1} {
		for _, f := range *files {
			for _, effect := range f.effects() {
				count[effect] += n
			}
		}
	}
	for _, f := range slices.Concat(now, old) {
		for _, effect := range f.effects() {
			if isNewCode := effect == runsAtStart && count[effect] > 0; count[effect] != 0 && !isNewCode {
				add(f.name(), "no run can show what the change of "+strings.SplitN(effect, "\n", 2)[0]+" does")
				count[effect] = 0
			}
		}
	}
}

// language returns the version of Go that a file of a package is written in.
func (s *source) language(p *golist.Package) string {
	return cmp.Or(strings.TrimPrefix(s.file.GoVersion, "go"), p.Module.GoVersion)
}

// harmlessDirectives do not change what code does, or are compared elsewhere, as build and embed are.
var harmlessDirectives = []string{"build", "embed", "fix", "generate", "noinline"}

// runsAtStart is the effect of code that nothing refers to. Its statements are blocks, so only its removal is unseen.
const runsAtStart = "a removed init function or initializer"

// effects describes what a file does to a program although no code refers to it. The first line of each is its name.
func (s *source) effects() (list []string) {
	for _, group := range s.file.Comments {
		for _, c := range group.List {
			d, ok := ast.ParseDirective(c.Pos(), c.Text)
			if ok && d.Tool == "go" && !slices.Contains(harmlessDirectives, d.Name) || strings.HasPrefix(c.Text, "//export ") {
				list = append(list, c.Text)
			}
		}
	}
	for decl, spec := range gocode.Specs[*ast.ImportSpec](s.file) {
		switch path, name := gocode.ImportPath(spec), cmp.Or(spec.Name, new(ast.Ident)).Name; {
		case path == "C":
			if preamble := cmp.Or(spec.Doc, decl.Doc); preamble != nil {
				list = append(list, "the C code before import \"C\"\n"+s.textOf(preamble))
			}
		case name == "." || name == "_" && path != "embed" && path != "unsafe":
			list = append(list, "import "+name+" "+spec.Path.Value)
		}
	}
	for _, d := range s.file.Decls {
		switch fn, ok := d.(*ast.FuncDecl); {
		case ok && fn.Body == nil:
			list = append(list, "the declaration of "+fn.Name.Name+"\n"+s.between(fn.Pos(), fn.End()))
		case ok && fn.Recv == nil && fn.Name.Name == "init":
			list = append(list, runsAtStart)
		}
	}
	for decl, spec := range gocode.Specs[*ast.ValueSpec](s.file) {
		if isOnlyRun := decl.Tok == token.VAR && spec.Names[0].Name == "_" && spec.Type == nil; isOnlyRun {
			list = append(list, runsAtStart)
		}
	}
	return list
}
