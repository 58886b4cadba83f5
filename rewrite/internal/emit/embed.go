package emit

import (
	"go/ast"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
)

// An Embedder keeps what go:embed takes as it is in the original.
type Embedder struct {
	*load.Code
}

// PlanEmbeds keeps the files that are added to the copy out of go:embed: a pattern
// that takes Go files, and so would take the added ones, becomes the list of the
// files that it takes in the original.
func (eb *Embedder) PlanEmbeds() (errs annot.Errors) {
	for _, p := range slices.Concat(eb.Pkgs, eb.Seeded) {
		if len(p.EmbedPatterns) == 0 && len(p.Foreign) == 0 {
			continue
		}
		for _, f := range p.Edited() {
			if f.AST == nil {
				continue
			}
			for _, g := range f.AST.Comments {
				for _, c := range g.List {
					if d, ok := ast.ParseDirective(c.Pos(), c.Text); ok && d.Tool == "go" && d.Name == "embed" {
						errs = append(errs, eb.planEmbed(f, d)...)
					}
				}
			}
		}
	}
	return errs
}

// planEmbed edits a directive of f.
func (eb *Embedder) planEmbed(f *load.File, d ast.Directive) annot.Errors {
	args, err := d.ParseArgs()
	if err != nil {
		return nil // the compiler will say so
	}
	at := f.Tok.Offset(d.Pos())
	line, _, _ := strings.Cut(string(f.Src[at:]), "\n")
	line = strings.TrimRight(line, " \t\r")
	var words []string
	var errs annot.Errors
	changed := false
	for _, arg := range args {
		pattern := arg.Arg
		takes := embeds(pattern, filepath.Base(f.Name)) || f.Pkg.Folder == eb.Main.Dir && embeds(pattern, module.Manifest)
		var files []string
		for _, name := range f.Pkg.EmbedFiles {
			rel, err := filepath.Rel(f.Pkg.Folder, name)
			if rel = filepath.ToSlash(rel); err != nil || !embeds(pattern, rel) {
				continue
			}
			files = append(files, embedWord(rel))
			takes = takes || path.Ext(rel) == ".go"
			if eb.edits(name) {
				errs = append(errs, embedWarning(f, at, rel+" is embedded with what was inserted into it", ""))
			}
		}
		switch {
		case !takes:
			words = append(words, embedWord(pattern))
		case f.Pkg.IsForeign(f):
			errs = append(errs, embedWarning(f, at, "in its build, go:embed "+pattern+" takes files that are added to the copy", "name the files"))
			words = append(words, embedWord(pattern))
		default:
			changed = true
			words = append(words, files...)
		}
	}
	if changed {
		f.Replace(at, at+len(line), "//go:embed "+strings.Join(words, " "))
	}
	return errs
}

func embedWarning(f *load.File, at int, msg, hint string) *annot.Error {
	return &annot.Error{Pos: f.Tok.PositionFor(f.Tok.Pos(at), false), Msg: msg, Hint: hint, Warning: true}
}

// edits reports whether text is inserted into a file.
func (eb *Embedder) edits(name string) bool {
	if filepath.Ext(name) != ".go" {
		return false
	}
	eb.Couple(slices.Concat(eb.Pkgs, eb.Seeded)...)
	for _, f := range load.FilesOf(slices.Concat(eb.Pkgs, eb.Seeded)) {
		if f.Name == name {
			return eb.IsEdited(f)
		}
	}
	return false
}

// embedWord spells a pattern, or the name of a file, as an argument.
func embedWord(name string) string {
	if strings.ContainsAny(name, " \t\"`'\\") || strings.ContainsFunc(name, func(r rune) bool { return r > 126 }) {
		return strconv.Quote(name)
	}
	return name
}

// embeds reports whether a pattern takes a file: by its own name, or with a
// folder above it, which does not take hidden files.
func embeds(pattern, name string) bool {
	pattern, all := strings.CutPrefix(pattern, "all:")
	for head := name; ; head = path.Dir(head) {
		ok, err := path.Match(path.Clean(pattern), head)
		if err == nil && ok {
			return all || head == name || !hidden(strings.TrimPrefix(name, head+"/"))
		}
		if head == "." {
			return false
		}
	}
}

// hidden reports whether an element of a path begins with a dot or an
// underscore.
func hidden(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), modfiles.IsHidden)
}
