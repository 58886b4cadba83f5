package rewrite

import (
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/module"
)

// planEmbeds keeps the files that are added to the copy out of go:embed: a pattern
// that takes Go files, and so would take the added ones, becomes the list of the
// files that it takes in the original.
func (prog *program) planEmbeds() (errs annot.Errors) {
	for _, p := range prog.pkgs {
		if len(p.EmbedPatterns) == 0 && len(p.foreign) == 0 {
			continue
		}
		for _, f := range p.edited() {
			if f.ast == nil {
				continue
			}
			for _, g := range f.ast.Comments {
				for _, c := range g.List {
					if rest, ok := strings.CutPrefix(c.Text, "//go:embed"); ok && strings.TrimLeft(rest, " \t") != rest {
						errs = append(errs, prog.planEmbed(f, f.tok.Offset(c.Pos()))...)
					}
				}
			}
		}
	}
	return errs
}

// planEmbed edits the directive at an offset of f.
func (prog *program) planEmbed(f *file, at int) annot.Errors {
	line, _, _ := strings.Cut(string(f.Src[at:]), "\n")
	line = strings.TrimRight(line, " \t\r")
	var words []string
	var errs annot.Errors
	changed := false
	for _, pattern := range embedPatterns(line[len("//go:embed"):]) {
		takes := embeds(pattern, filepath.Base(f.name)) || f.pkg.Folder == prog.Main.Dir && embeds(pattern, module.Manifest)
		var files []string
		for _, name := range f.pkg.EmbedFiles {
			rel, err := filepath.Rel(f.pkg.Folder, name)
			if rel = filepath.ToSlash(rel); err != nil || !embeds(pattern, rel) {
				continue
			}
			files = append(files, embedWord(rel))
			takes = takes || path.Ext(rel) == ".go"
			if prog.edits(name) {
				errs = append(errs, f.embedWarning(at, rel+" is embedded with what was inserted into it", ""))
			}
		}
		switch {
		case !takes:
			words = append(words, embedWord(pattern))
		case f.pkg.isForeign(f):
			errs = append(errs, f.embedWarning(at, "in its build, go:embed "+pattern+" takes files that are added to the copy", "name the files"))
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

func (f *file) embedWarning(at int, msg, hint string) *annot.Error {
	return &annot.Error{Pos: f.tok.PositionFor(f.tok.Pos(at), false), Msg: msg, Hint: hint, Warning: true}
}

// edits reports whether text is inserted into a file.
func (prog *program) edits(name string) bool {
	for _, p := range prog.pkgs {
		for _, f := range p.files {
			if f.name == name {
				return f.Edited()
			}
		}
	}
	return false
}

// embedPatterns splits the arguments of go:embed, which may be quoted.
func embedPatterns(args string) []string {
	var list []string
	for args = strings.TrimSpace(args); args != ""; args = strings.TrimSpace(args) {
		if quoted, err := strconv.QuotedPrefix(args); err == nil {
			word, err := strconv.Unquote(quoted)
			if err != nil {
				return list // the compiler will say so
			}
			list, args = append(list, word), args[len(quoted):]
			continue
		}
		word := args
		if i := strings.IndexAny(args, " \t"); i >= 0 {
			word = args[:i]
		}
		list, args = append(list, word), args[len(word):]
	}
	return list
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
			return all || head == name || !hidden(below(head, name))
		}
		if head == "." {
			return false
		}
	}
}

// below is the rest of a path below a directory.
func below(dir, name string) string {
	if dir == "." {
		return name
	}
	return name[len(dir)+1:]
}

// hidden reports whether an element of a path begins with a dot or an
// underscore.
func hidden(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), func(e string) bool { return e[0] == '.' || e[0] == '_' })
}
