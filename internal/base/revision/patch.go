package revision

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bluekeyes/go-gitdiff/gitdiff"

	"github.com/ijongo/ijongo/internal/base/textfile"
)

// IsPatch reports whether a revision is the name of a file with a patch.
func IsPatch(revision string) bool {
	extension := strings.ToLower(filepath.Ext(revision))
	return extension == ".patch" || extension == ".diff"
}

// sincePatch is Since for a patch that has been applied. It has to fit the Go files, go.mod and go.sum. Other files may
// have been edited since, and their old text is then lost.
func sincePatch(dir, name string) (*Base, error) {
	data, err := textfile.Read(name, textfile.MaxSize)
	if err != nil {
		return nil, err
	}
	p, err := parsePatch(name, data)
	if err != nil {
		return nil, err
	}
	roots, err := p.roots(dir)
	if err != nil {
		return nil, err
	}
	var first error
	for _, r := range roots {
		base, err := p.revert(dir, r)
		if err == nil {
			return base, nil
		}
		first = cmp.Or(first, err)
	}
	return nil, first
}

// A root says what the names in a patch mean, like -d and -p of patch(1).
type root struct {
	dir   string
	strip int
	found int // files of the patch that exist
}

// local returns a name of the patch relative to r.dir, or "" if it is outside.
func (r root) local(name string) string {
	parts := strings.Split(name, "/")
	name = path.Join(parts[min(r.strip, len(parts)):]...)
	if !filepath.IsLocal(name) {
		return ""
	}
	return name
}

// roots returns the roots at or above dir in which files of the patch exist,
// the likeliest first. If there are none it returns dir itself.
func (p *patch) roots(dir string) ([]root, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if dir, err = filepath.EvalSymlinks(dir); err != nil {
		return nil, err
	}
	names := slices.Clone(p.named)
	for _, f := range p.files {
		names = append(names, cmp.Or(f.NewName, f.OldName))
	}
	strips := 0
	for _, name := range names {
		if !p.exact {
			strips = max(strips, strings.Count(name, "/"))
		}
	}
	var list []root
	for strip := range strips + 1 {
		if p.twoTrees { // dir may be in a third one beside them
			strip = strips - strip
		}
		for at := dir; at != filepath.Dir(at); at = filepath.Dir(at) {
			r := root{dir: at, strip: strip}
			for _, name := range names {
				if _, err := os.Lstat(filepath.Join(at, r.local(name))); err == nil && r.local(name) != "" {
					r.found++
				}
			}
			if r.found > 0 {
				list = append(list, r)
			}
		}
	}
	if len(list) == 0 {
		return []root{{dir: dir}}, nil
	}
	slices.SortStableFunc(list, func(a, b root) int { return b.found - a.found })
	return list, nil
}

// revert returns what was below a root before the patch, as seen from dir.
func (p *patch) revert(dir string, r root) (*Base, error) {
	var changed []string
	b := Base{Hidden: map[string]Submodule{}, former: map[string]string{}, lost: map[string]bool{}}
	for _, name := range p.named {
		changed, b.lost[r.local(name)] = append(changed, r.local(name)), true
	}
	t := tree{root: r, text: map[string][]byte{}, now: map[string]string{}}
	for _, f := range slices.Backward(p.files) { // a series may change a file again
		name := r.local(cmp.Or(f.NewName, f.OldName))
		if isSubmodule(f) {
			b.Hidden[name] = Submodule{Why: "the patch has only the commits of the submodule, and git diff --submodule=diff adds its files"}
			continue
		}
		changed = append(changed, r.local(f.OldName), r.local(f.NewName))
		if f.IsBinary {
			b.lost[name] = !f.IsNew
			continue
		}
		if err := t.revert(f); err != nil {
			if mustFit := path.Ext(name) == ".go" || path.Base(name) == "go.mod" || path.Base(name) == "go.sum"; mustFit {
				return nil, err
			}
			b.lost[name] = true
		}
	}
	for was, is := range t.now {
		b.former[is] = was
	}
	b.read = func(_ context.Context, path string) ([]byte, error) {
		if b.lost[path] {
			return nil, nil
		}
		return t.text[path], nil
	}
	return b.named(dir, r.dir, changed)
}

// isSubmodule reports whether a part of a patch changes the commit of a submodule.
func isSubmodule(f *gitdiff.File) bool {
	isCommit := func(l gitdiff.Line) bool { return strings.HasPrefix(l.Line, "Subproject commit ") }
	return len(f.TextFragments) == 1 && !slices.ContainsFunc(f.TextFragments[0].Lines, func(l gitdiff.Line) bool { return !isCommit(l) })
}

// A tree is the source below a root while a patch is being reverted.
type tree struct {
	root
	text map[string][]byte // by the name at this point of the series; nil if there is no such file
	now  map[string]string // from that name to the one on disk
}

func (t *tree) revert(f *gitdiff.File) error {
	named := cmp.Or(f.NewName, f.OldName)
	name := t.local(named)
	text, err := t.read(name)
	switch {
	case err != nil:
		return err
	case text == nil && !f.IsDelete:
		return fmt.Errorf("%s: no such file in %s or above (apply the patch first)", named, t.dir)
	case text != nil && f.IsDelete:
		return fmt.Errorf("%s: the patch deletes it (apply the patch first)", name)
	}
	if text, err = revert(name, text, f.TextFragments); err != nil {
		return err
	}
	is, onDisk := t.now[name]
	t.text[name] = nil
	delete(t.now, name)
	if f.IsNew || f.IsCopy { // a copy is new code too
		return nil
	}
	was := t.local(f.OldName)
	t.text[was] = text
	if onDisk {
		t.now[was] = is
	}
	return nil
}

// read returns the text of a file, or nil if there is none.
func (t *tree) read(name string) ([]byte, error) {
	if text, ok := t.text[name]; ok || name == "" {
		return text, nil
	}
	text, err := os.ReadFile(filepath.Join(t.dir, name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	t.now[name] = name
	return text, err
}
