package buildid

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Fingerprint hashes the packages of a build, so that a later search can find out what was edited. A downloaded package
// is identified by its version. A local package gets a hash for each function, and the harness gets a hash of its own.
func Fingerprint(packages []*golist.Package, fuzzFunctions []string) (*fingerprint.Program, error) {
	program := &fingerprint.Program{Packages: map[string]fingerprint.Package{}}
	x := index{named: map[string][]*declaration{}, read: map[string]bool{}}
	for _, p := range packages {
		isRuntime := p.Module != nil && p.Module.Path == module.Runtime
		if p.Standard || isRuntime {
			continue
		}
		version := versionOf(p)
		program.Packages[p.Path()] = fingerprint.Package{Name: p.Name, Version: version, Functions: map[string]fingerprint.Function{}}
		if version != "" {
			continue
		}
		if err := x.addPackage(p); err != nil {
			return nil, err
		}
	}
	harness := x.harness(fuzzFunctions)
	program.Harness = sumOf(harness)

	// Sorting makes the hashes independent of the order of the declarations.
	slices.SortFunc(x.all, ordered.By(func(a *declaration) string { return a.Sum }))
	for _, d := range x.all {
		if d.inTestFile && !harness[d] { // it belongs to other tests
			continue
		}
		p := program.Packages[d.path]
		if d.function == "" { // all declarations other than functions share one hash
			p.Rest = fingerprint.Sum(p.Rest, d.Sum)
			program.Packages[d.path] = p
			continue
		}
		f := d.Function
		namesake := p.Functions[d.function] // several functions may be named init, and then share one hash
		f.Sum = fingerprint.Sum(namesake.Sum, x.sumWithValues(d))
		p.Functions[d.function] = f
	}
	return program, nil
}

// AddConstants makes the const lines of sidecars a part of the harness. A downloaded package has no hashes that could
// tell which of its functions they affect.
func AddConstants(p *fingerprint.Program, sidecars []string) error {
	var lines []string
	for _, name := range sidecars {
		sidecar, err := ReadSidecar(name)
		if err != nil {
			return err
		}
		for _, sp := range sidecar.Packages {
			for _, c := range sp.Consts {
				lines = append(lines, sp.Path+" "+c.Subject()+" = "+c.Value.Text)
			}
		}
	}
	if len(lines) > 0 { // otherwise stored fingerprints still match
		p.Harness = fingerprint.Sum(append(lines, p.Harness)...)
	}
	return nil
}

// sumWithValues hashes a function together with the constants and variables that it uses.
func (x *index) sumWithValues(function *declaration) string {
	isValue := func(d *declaration) bool { return d.isValue }
	return sumOf(x.reach([]*declaration{function}, isValue))
}

// harness returns the fuzz functions, init and TestMain, and the declarations that they use directly or indirectly.
// Outside the files of the harness, it follows only constants and variables.
func (x *index) harness(fuzzFunctions []string) map[*declaration]bool {
	var roots []*declaration
	for _, d := range x.all {
		isRoot := slices.Contains(fuzzFunctions, d.function) || d.function == "init" || d.function == "TestMain"
		if isRoot && d.inHarnessFile {
			roots = append(roots, d)
		}
	}
	return x.reach(roots, func(d *declaration) bool { return d.inHarnessFile || d.isValue })
}

// versionOf returns the version of a downloaded or vendored package, and "" for any other.
func versionOf(p *golist.Package) string {
	if p.Module == nil {
		return ""
	}
	return cmp.Or(p.Module.Replace, p.Module).Version
}

// A declaration is a function, a type, some constants or variables, or a whole file that is not Go.
type declaration struct {
	fingerprint.Function          // its Sum covers only its own text
	path                 string   // of its package
	function             string   // the name of its code in a stack trace, or ""
	uses                 []string // the names that it refers to, as keys of index.named

	isValue       bool // it declares constants or variables
	inTestFile    bool
	inHarnessFile bool // in a test file, or in a file that imports package cluster, workload or calls
}

// An index has the declarations of the local packages. It goes by names and not by types, so it may take a local
// variable for a declaration of the same name.
type index struct {
	all   []*declaration
	named map[string][]*declaration // by PACKAGE.NAME; a method has the name of its type
	read  map[string]bool           // the files so far, since a package is listed again for its tests
}

func (x *index) addPackage(p *golist.Package) error {
	goFiles := slices.Concat(p.GoFiles, p.CgoFiles)
	for _, name := range slices.Concat(goFiles, p.CFiles, p.CXXFiles, p.HFiles, p.SFiles, p.EmbedFiles) {
		file := filepath.Join(p.Dir, name)
		isTestMain := filepath.IsAbs(name) // the go command has generated it
		if isTestMain || x.read[file] {
			continue
		}
		x.read[file] = true
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if !slices.Contains(goFiles, name) {
			x.all = append(x.all, &declaration{path: p.Path(), Sum: fingerprint.Sum(string(text))})
		} else if err := x.addGoFile(p, file, text); err != nil {
			return err
		}
	}
	return nil
}

func (x *index) addGoFile(p *golist.Package, name string, text []byte) error {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	lines := fset.File(file.Pos())
	add := func(node ast.Node, names ...string) *declaration {
		d := &declaration{path: p.Path(), inTestFile: strings.HasSuffix(name, "_test.go")}
		d.inHarnessFile = d.inTestFile || slices.ContainsFunc(file.Imports, isHarnessPackage)
		d.scan(p.Name, text[lines.Offset(node.Pos()):lines.Offset(node.End())])
		d.addCalls(lines, node, &d.Calls)
		x.all = append(x.all, d)
		for _, name := range names {
			key := p.Name + "." + name
			x.named[key] = append(x.named[key], d)
		}
		return d
	}
	for _, fn := range gocode.Funcs(file) {
		owner := fn.Name.Name
		if fn.Recv.NumFields() > 0 {
			owner = annot.TypeName(fn.Recv.List[0].Type)
		}
		d := add(fn, owner)
		d.function = annot.FuncName(fn)
	}
	for _, spec := range gocode.Specs[*ast.TypeSpec](file) {
		add(spec, spec.Name.Name)
	}
	for group, spec := range gocode.Specs[*ast.ValueSpec](file) {
		var names []string
		for _, name := range spec.Names {
			names = append(names, name.Name)
		}
		d := add(spec, names...)
		d.isValue = true
		d.addImplicitValue(p.Name, group, spec)
		if len(d.LiteralCalls) > 0 { // a stack trace shows a function literal at the top level as a part of init
			d.function = "init"
		}
	}
	return nil
}

// addImplicitValue adds what a constant depends on beyond its own text. In const (A = iota; B), the value of B depends
// on the expression of A, and on the position of B in the group.
func (d *declaration) addImplicitValue(packageName string, group *ast.GenDecl, spec *ast.ValueSpec) {
	at := slices.Index(group.Specs, ast.Spec(spec))
	repeatsPrevious := group.Tok == token.CONST && spec.Values == nil && at > 0
	if repeatsPrevious {
		previous := group.Specs[at-1].(*ast.ValueSpec)
		d.uses = append(d.uses, packageName+"."+previous.Names[0].Name)
	}
	if repeatsPrevious || slices.Contains(d.uses, packageName+".iota") {
		d.Sum = fingerprint.Sum(d.Sum, strconv.Itoa(at))
	}
}

func isHarnessPackage(spec *ast.ImportSpec) bool {
	name, isRuntime := strings.CutPrefix(gocode.ImportPath(spec), module.Runtime+"/")
	return isRuntime && slices.Contains([]string{"cluster", "workload", "calls"}, name)
}

// scan sets d.Sum and d.uses from the text of the declaration.
func (d *declaration) scan(packageName string, text []byte) {
	var words []string
	for _, word := range gocode.Tokens(text) {
		if word == "," || word == ";" { // these tokens depend on line breaks
			continue
		}
		if word != "_" && token.IsIdentifier(word) {
			qualifier := packageName
			if n := len(words); n >= 2 && words[n-1] == "." {
				qualifier = words[n-2]
			}
			d.uses = append(d.uses, qualifier+"."+word)
		}
		words = append(words, word)
	}
	d.Sum = fingerprint.Sum(strings.Join(words, " "))
}

// addCalls appends the line of each call in a function to list, counted from the start of the function. The calls in
// nested function literals go to d.LiteralCalls instead.
func (d *declaration) addCalls(lines *token.File, function ast.Node, list *[]int) {
	ast.Inspect(function, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.CallExpr:
			*list = append(*list, lines.Line(node.Lparen)-lines.Line(function.Pos()))
		case *ast.FuncLit:
			if node != function {
				d.addCalls(lines, node, &d.LiteralCalls)
				return false
			}
		}
		return true
	})
}

// reach returns the roots and the declarations that they use, directly or indirectly. It follows only the declarations
// for which admits returns true.
func (x *index) reach(roots []*declaration, admits func(*declaration) bool) map[*declaration]bool {
	reached := map[*declaration]bool{}
	var visit func(*declaration)
	visit = func(d *declaration) {
		reached[d] = true
		for _, name := range d.uses {
			for _, used := range x.named[name] {
				if admits(used) && !reached[used] {
					visit(used)
				}
			}
		}
	}
	for _, d := range roots {
		visit(d)
	}
	return reached
}

func sumOf(declarations map[*declaration]bool) string {
	var sums []string
	for d := range declarations {
		sums = append(sums, d.Sum)
	}
	return fingerprint.Sum(sums...)
}
