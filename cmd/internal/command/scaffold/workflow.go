package scaffold

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"text/template"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/packed"
	"github.com/ijongo/ijongo/rewrite/module"
)

//go:embed workflow.yml.tmpl
var workflowText string

var workflowTemplate = template.Must(template.New("workflow").Delims("[[", "]]").Parse(workflowText))

// DefaultDir is where a harness goes if the current directory is not empty.
const DefaultDir = "harness"

// A Workflow is the file with which GitHub Actions runs a harness.
type Workflow struct {
	Path string // absolute

	top string // of the repository
	dir string // of the harness, relative to top and with slashes
}

// plainPath matches what YAML, GitHub's expressions and its file patterns all take literally.
var plainPath = regexp.MustCompile(`^[\pL\pN_./ +-]+$`)

// NewWorkflow returns the workflow of the harness in an absolute directory, which need not exist
// yet. Each harness of a repository has a file of its own.
func NewWorkflow(dir string) (*Workflow, error) {
	top, ok := revision.Top(dir)
	if !ok {
		return nil, fmt.Errorf("%s is in no git repository (run git init in the directory that GitHub will check out)", dir)
	}
	rel, err := filepath.Rel(top, dir)
	if err != nil {
		return nil, err
	}
	w := &Workflow{top: top, dir: filepath.ToSlash(rel)}
	if !plainPath.MatchString(w.dir) || strings.TrimSpace(w.dir) != w.dir {
		return nil, fmt.Errorf("a workflow cannot name the directory %q (use letters, digits, and _ . + -)", w.dir)
	}
	w.Path = filepath.Join(top, ".github", "workflows", w.name()+".yml")
	return w, nil
}

func (w *Workflow) name() string {
	if w.dir == "." || w.dir == DefaultDir {
		return "ijongo-harness"
	}
	return "ijongo-" + strings.NewReplacer("/", "-", " ", "-").Replace(w.dir)
}

// Vacant returns an error if the file exists.
func (w *Workflow) Vacant() error {
	_, err := os.Lstat(w.Path)
	switch {
	case err == nil:
		return fmt.Errorf("%s exists already (to get a new one, remove or rename it)", quote.Line(w.Path))
	case errors.Is(err, fs.ErrNotExist):
		return nil
	}
	return err
}

// Write writes the file, which must not exist. Its jobs get ijongo with the shell command install.
func (w *Workflow) Write(install string) error {
	dir := filepath.Join(w.top, filepath.FromSlash(w.dir))
	root, replaced, err := replacedByDirs(dir)
	if err != nil {
		return err
	}
	rel, err := filepath.Rel(w.top, root)
	if err != nil || !filepath.IsLocal(rel) {
		return fmt.Errorf("the go.mod of %s is outside its repository (give the harness a module in %s)", dir, w.top)
	}
	goMods, err := w.goMods(dir, root, replaced)
	if err != nil {
		return err
	}
	j := job{Install: install, Module: prefix(filepath.ToSlash(rel)), GoMods: quote.Shell(goMods...)}
	text, err := w.text(j)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(w.Path), 0o777); err != nil {
		return err
	}
	return create(w.Path, text)
}

// goMods returns the go.mod files that choose the Go release, relative to dir: that of the harness's module in root,
// and those of the modules that it builds from the repository, such as the server's.
func (w *Workflow) goMods(dir, root string, replaced []*modfile.Replace) ([]string, error) {
	names := []string{filepath.Join(root, "go.mod")}
	for _, r := range replaced {
		to := filepath.Join(root, r.New.Path)
		if !isOurs(r.Old.Path) && fspath.Within(w.top, to) && module.IsRoot(to) {
			names = append(names, filepath.Join(to, "go.mod"))
		}
	}
	for i, name := range names {
		names[i] = module.Relative(dir, name)
		if !plainPath.MatchString(names[i]) {
			return nil, fmt.Errorf("a workflow cannot name the file %q (use letters, digits, and _ . + -)", names[i])
		}
	}
	return names, nil
}

// A job is what the template needs to know beside the directory of the harness.
type job struct {
	Install string // the command that installs ijongo
	Module  string // the prefix of the files of the harness's module
	GoMods  string // the files that choose the Go release, as words of a shell
}

func (w *Workflow) text(j job) (string, error) {
	var b strings.Builder
	err := workflowTemplate.Execute(&b, struct {
		job
		Name, Dir, Prefix, LeastMinor string
	}{j, w.name(), w.dir, prefix(w.dir), strings.Split(LeastGo, ".")[1]})
	return b.String(), err
}

// prefix returns what comes before the name of a file in a directory.
func prefix(dir string) string { return strings.TrimPrefix(dir+"/", "./") }

// isOurs reports whether a module is one of ijongo's.
func isOurs(modulePath string) bool { return strings.HasPrefix(modulePath+"/", packed.API+"/") }
