package explain

import (
	"cmp"
	"context"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/rewrite/module"
)

// LocalPaths are directories of the user's machine, with the names that stand for them in public.
// The longest comes first.
type LocalPaths []localPath

type localPath struct{ dir, name string }

// pathsOf returns the directories of this machine that the texts of a run may name.
func pathsOf(ctx context.Context, t *target.Target, modules []*target.Module) (p LocalPaths, err error) {
	for _, m := range modules {
		p.Add(m.Dir, strings.TrimSuffix(m.Path+"@"+cmp.Or(m.Replace, &m.Listed).Version, "@"))
	}
	p.Add(t.Package.Dir, t.Package.ImportPath)
	p.Add(t.Dir, "$CAMPAIGN")
	if len(modules) > 0 { // a bundle needs no go command
		dirs, err := goenv.DecodeOne[map[string]string](module.Go(t.Context(ctx), t.Package.Dir, "env", "-json", "GOROOT", "GOMODCACHE", "GOCACHE"))
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(dirs)) {
			p.Add(dirs[name], "$"+name)
		}
	}
	p.addEnvironment()
	return p, nil
}

// addEnvironment adds the directories that are known without a build.
func (p *LocalPaths) addEnvironment() {
	for _, name := range []string{"HOME", "PWD", "TMPDIR", "XDG_CACHE_HOME"} {
		p.Add(os.Getenv(name), "$"+name)
	}
}

// Add adds a directory, unless it has a name, or is one that every machine has.
func (p *LocalPaths) Add(dir, name string) {
	if !filepath.IsAbs(dir) {
		return
	}
	dirs := []string{filepath.Clean(dir)}
	if resolved, err := filepath.EvalSymlinks(dir); err == nil {
		dirs = append(dirs, resolved)
	}
	for _, dir := range dirs {
		if dir != "/" && dir != "/tmp" && !slices.ContainsFunc(*p, func(known localPath) bool { return known.dir == dir }) {
			*p = append(*p, localPath{dir, name})
		}
	}
	slices.SortStableFunc(*p, func(a, b localPath) int { return cmp.Compare(len(b.dir), len(a.dir)) })
}

// continues matches a character that makes a path part of a longer name.
var continues = regexp.MustCompile(`^[\pL\pN_-]`)

// find returns the position of the first directory in a text, or -1.
func (p LocalPaths) find(text string) (int, localPath) {
	for at := range len(text) {
		if text[at] != '/' || at > 0 && continues.MatchString(text[at-1:at]) {
			continue
		}
		for _, path := range p {
			if rest, found := strings.CutPrefix(text[at:], path.dir); found && !continues.MatchString(rest) {
				return at, path
			}
		}
	}
	return -1, localPath{}
}

// Hide returns a text with the names in place of the directories.
func (p LocalPaths) Hide(text string) string {
	var b strings.Builder
	for at, path := p.find(text); at >= 0; at, path = p.find(text) {
		b.WriteString(text[:at] + path.name)
		text = text[at+len(path.dir):]
		if n := strings.IndexAny(text+" ", " \t\n\"':,="); strings.HasPrefix(text, "/") { // the rest of this path is no other
			b.WriteString(text[:n])
			text = text[n:]
		}
	}
	return b.String() + text
}

// before returns a text up to its first directory.
func (p LocalPaths) before(text string) string {
	if at, _ := p.find(text); at >= 0 {
		return text[:at]
	}
	return text
}
