package source

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Paths are directories of the user's machine, with the names that stand for them in public.
// The longest comes first.
type Paths []localPath

type localPath struct{ dir, name string }

// Machine returns the directories that are known without a build.
func Machine() (p Paths) {
	p.AddMachine()
	return p
}

// AddMachine adds the directories that the environment or the command line names, and those around the current one.
func (p *Paths) AddMachine() {
	wd, _ := os.Getwd() // without it, no text has it either
	p.Add(os.Getenv("HOME"), "$HOME")
	p.Add(wd, "$PWD")
	for _, name := range []string{"TMPDIR", "XDG_CACHE_HOME", "GOROOT", "GOMODCACHE", "GOCACHE", "GOPATH", "RUNNER_TEMP"} {
		p.Add(os.Getenv(name), "$"+name)
	}
	p.Add(filepath.Dir(modfiles.Above(wd, "go.mod")), "$MODULE")
	if top, ok := revision.Top(wd); ok {
		p.Add(top, "$REPOSITORY")
	}
	for _, arg := range os.Args[1:] {
		dir := modfiles.Resolve(wd, arg[strings.IndexByte(arg, '=')+1:])
		info, err := os.Stat(dir)
		if at, _ := p.find(dir); err != nil || at == 0 || !info.IsDir() && !info.Mode().IsRegular() {
			continue
		}
		if !info.IsDir() {
			dir = filepath.Dir(dir)
		}
		p.Add(dir, "$DIR")
	}
}

// These spell a directory as HTML, XML and JSON do.
var spellings = []*strings.Replacer{
	strings.NewReplacer("&", "&amp;", "'", "&#39;", `"`, "&#34;", "<", "&lt;", ">", "&gt;", "+", "&#43;"),
	strings.NewReplacer("&", "&amp;", "'", "&#39;", `"`, "&#34;", "<", "&lt;", ">", "&gt;"),
	strings.NewReplacer("&", `\u0026`, `"`, `\"`, "<", `\u003c`, ">", `\u003e`, `\`, `\\`),
}

// Add adds a directory, unless it has a name, or is one that every machine has.
func (p *Paths) Add(dir, name string) {
	if !filepath.IsAbs(dir) {
		return
	}
	dirs := []string{filepath.Clean(dir)}
	if resolved, err := filepath.EvalSymlinks(dir); err == nil {
		dirs = append(dirs, resolved)
	}
	for _, dir := range dirs {
		for _, r := range spellings {
			dirs = append(dirs, r.Replace(dir))
		}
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

// separates matches a text after which a slash may begin a path. It does not in a name or in an end tag. A text may have
// escapes, as in "\t/home".
var separates = regexp.MustCompile(`(^|[^\w<-]|\\[nrt]|\\u00[0-9a-f]{2})$`)

func mayBegin(text string, at int) bool {
	return separates.MatchString(text[max(at-len(`\u0000`), 0):at])
}

// find returns the position of the first directory in a text, or -1.
func (p Paths) find(text string) (int, localPath) {
	for at := range len(text) {
		if text[at] != '/' || !mayBegin(text, at) {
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

// inStack matches the absolute path of a source file with its line. Its groups are what comes before it, its directories
// but the last, and the rest.
var inStack = regexp.MustCompile(`(^|[\s"'(=;>]|\\[nt])((?:/[\pL\pN_.@~+!-]+)+)(/[\pL\pN_.@~+!-]+/[\pL\pN_.-]+\.(?:go|s):\d)`)

// Hide returns a text, which may be HTML, XML or JSON, with the names in place of the directories. The position of
// a file in any other directory, such as one of the machine that has found a failure, keeps only its last two elements.
func (p Paths) Hide(text string) string {
	return inStack.ReplaceAllStringFunc(p.replace(text), func(pos string) string {
		m := inStack.FindStringSubmatch(pos)
		if strings.HasPrefix(m[2]+"/", wire.SourceRoot) { // it exists only in the simulator
			return pos
		}
		return m[1] + "…" + m[3]
	})
}

func (p Paths) replace(text string) string {
	var b strings.Builder
	for at, path := p.find(text); at >= 0; at, path = p.find(text) {
		b.WriteString(text[:at] + path.name)
		text = text[at+len(path.dir):]
		if n := strings.IndexAny(text+" ", " \t\n\"':,=\\<&;(["); strings.HasPrefix(text, "/") { // the rest of this path is no other
			b.WriteString(text[:n])
			text = text[n:]
		}
	}
	return b.String() + text
}

// Before returns a text up to its first directory.
func (p Paths) Before(text string) string {
	if at, _ := p.find(text); at >= 0 {
		return text[:at]
	}
	return text
}
