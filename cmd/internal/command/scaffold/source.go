package scaffold

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite/module"
)

const clusterPackage = module.Runtime + "/cluster"

// A harnessSource is the syntax of the package of a fuzz function.
type harnessSource struct {
	files    []*sourceFile
	declared map[string][]ast.Node // functions, methods and variables
	reached  []ast.Node            // the fuzz function, then what it names, directly or not
}

// A sourceFile is a Go file that is edited in place.
type sourceFile struct {
	*ast.File
	tok *token.File
	src []byte
}

func readHarness(fn target.Function) (*harnessSource, error) {
	h, fset, p := &harnessSource{declared: map[string][]ast.Node{}}, token.NewFileSet(), fn.Package
	for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles, p.GoFiles) {
		name = filepath.Join(p.Dir, name)
		src, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(fset, name, src, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		h.declare(&sourceFile{file, fset.File(file.Pos()), src})
	}
	if h.reach(fn.Name); len(h.reached) == 0 {
		return nil, fmt.Errorf("%s: %s is not there any more", p.Dir, fn.Name)
	}
	return h, nil
}

func (h *harnessSource) declare(f *sourceFile) {
	h.files = append(h.files, f)
	for _, d := range gocode.Funcs(f.File) {
		h.declared[d.Name.Name] = append(h.declared[d.Name.Name], d)
	}
	for _, spec := range gocode.Specs[*ast.ValueSpec](f.File) {
		for _, name := range spec.Names {
			h.declared[name.Name] = append(h.declared[name.Name], spec)
		}
	}
}

// reach adds the declarations of a name, and of the names in them.
func (h *harnessSource) reach(name string) {
	for _, d := range h.declared[name] {
		if !slices.Contains(h.reached, d) {
			h.reached = append(h.reached, d)
			for id := range gocode.Nodes[*ast.Ident](d) {
				h.reach(id.Name)
			}
		}
	}
}

func (h *harnessSource) fileOf(n ast.Node) *sourceFile {
	return h.files[slices.IndexFunc(h.files, func(f *sourceFile) bool { return n.Pos() < f.FileEnd })]
}

func (f *sourceFile) text(from, to token.Pos) string {
	return string(f.src[f.tok.Offset(from):f.tok.Offset(to)])
}

func (f *sourceFile) line(pos token.Pos) int { return f.tok.PositionFor(pos, false).Line }

func (f *sourceFile) change(at ast.Node, written bool, format string, args ...any) Change {
	return Change{f.tok.Name(), f.line(at.Pos()), fmt.Sprintf(format, args...), written}
}

// commentAfter returns the comment that only blanks separate from a position, or nil.
func (f *sourceFile) commentAfter(pos token.Pos) *ast.Comment {
	for _, group := range f.Comments {
		if c := group.List[0]; c.Pos() >= pos && strings.Trim(f.text(pos, c.Pos()), " \t") == "" {
			return c
		}
	}
	return nil
}

func (f *sourceFile) endsLine(pos token.Pos) bool {
	rest, _, _ := strings.Cut(f.text(pos, f.FileEnd), "\n")
	return strings.TrimSpace(rest) == ""
}

func (f *sourceFile) indentation(pos token.Pos) string {
	line := f.text(f.tok.LineStart(f.line(pos)), pos)
	return line[:len(line)-len(strings.TrimLeft(line, " \t"))]
}

// imported returns the import by which the file can use a package, or nil.
func (f *sourceFile) imported(pkg string) *ast.ImportSpec {
	for _, spec := range f.Imports {
		if spec.Path.Value[1:len(spec.Path.Value)-1] == pkg && spec.Name.String() != "_" {
			return spec
		}
	}
	return nil
}

// qualifier returns what precedes the names of a package, such as "time.".
func (f *sourceFile) qualifier(pkg string) string {
	if spec := f.imported(pkg); spec != nil && spec.Name != nil {
		return strings.TrimPrefix(spec.Name.Name+".", "..")
	}
	return path.Base(pkg) + "."
}

// An edit replaces a range of a file. Its lines end in \n.
type edit struct {
	from, to token.Pos
	text     string
}

// importing returns the edit, if one is needed, that imports a package in a file with other imports.
func (f *sourceFile) importing(pkg string) []edit {
	if f.imported(pkg) != nil {
		return nil
	}
	d := f.Decls[0].(*ast.GenDecl)
	if d.Lparen.IsValid() && len(d.Specs) > 0 && d.Specs[0].(*ast.ImportSpec).Doc == nil {
		return []edit{{d.Specs[0].Pos(), d.Specs[0].Pos(), strconv.Quote(pkg) + "\n\t"}}
	}
	at := d.Pos()
	if d.Doc != nil {
		at = d.Doc.Pos()
	}
	return []edit{{at, at, "import " + strconv.Quote(pkg) + "\n"}}
}

// save writes the file with edits. It keeps the mode, and a link to it.
func (f *sourceFile) save(edits ...edit) error {
	src := f.edited(edits)
	if bytes.Equal(src, f.src) {
		return nil
	}
	name, err := filepath.EvalSymlinks(f.tok.Name())
	if err != nil {
		return err
	}
	info, err := os.Stat(name)
	if err != nil {
		return err
	}
	if info.Mode()&0o200 == 0 {
		return fmt.Errorf("%s: the file is read-only (make it writable, or copy the times)", name)
	}
	return wholefile.Write(name, src, info.Mode().Perm())
}

// edited returns the text after edits. It is formatted only if it was before.
func (f *sourceFile) edited(edits []edit) []byte {
	eol, bom := "\n", ""
	if bytes.Contains(f.src, []byte("\r\n")) {
		eol = "\r\n"
	}
	if bytes.HasPrefix(f.src, []byte("\ufeff")) {
		bom = "\ufeff"
	}
	formatted := func(src []byte) []byte {
		out, err := format.Source(src[len(bom):])
		if err != nil {
			return src // the build says why
		}
		return []byte(bom + strings.ReplaceAll(string(out), "\n", eol))
	}
	src := slices.Clone(f.src)
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Compare(b.from, a.from) })
	for _, e := range edits {
		src = slices.Replace(src, f.tok.Offset(e.from), f.tok.Offset(e.to), []byte(strings.ReplaceAll(e.text, "\n", eol))...)
	}
	if bytes.Equal(formatted(f.src), f.src) {
		return formatted(src)
	}
	return src
}
