package scaffold

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"go/version"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/packed"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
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

// Write writes the file, which must not exist. Its jobs install a version of ijongo, and the Go
// release that builds the harness now.
func (w *Workflow) Write(ctx context.Context, ijongo string) error {
	dir := filepath.Join(w.top, filepath.FromSlash(w.dir))
	goVersion, err := module.Go(ctx, dir, "env", "GOVERSION")
	if err != nil {
		return err
	}
	root, replaced, err := replacedByDirs(dir)
	if err != nil {
		return err
	}
	unpack, err := unpackCommand(dir, root)
	if err != nil {
		return err
	}
	root, err = filepath.Rel(w.top, root)
	if err != nil || !filepath.IsLocal(root) {
		return fmt.Errorf("the go.mod of %s is outside its repository (give the harness a module in %s)", dir, w.top)
	}
	release, _, _ := strings.Cut(strings.TrimSpace(string(goVersion)), " ")
	text, err := w.text(job{
		Version: ijongo, Unpack: unpack, Go: strings.TrimPrefix(version.Lang(release), "go"), Module: prefix(filepath.ToSlash(root)),
		Follows: slices.ContainsFunc(replaced, func(r *modfile.Replace) bool { return !isOurs(r.Old.Path) }),
	})
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(w.Path), 0o777); err != nil {
		return err
	}
	return create(w.Path, text)
}

// unpackCommand returns what to run in dir before the go command can use the module in root, or "".
func unpackCommand(dir, root string) (string, error) {
	if !packed.In(root) {
		return "", nil
	}
	up, err := filepath.Rel(dir, root)
	return strings.TrimSuffix("tar -xzmf "+path.Join(up, packed.Archive)+" -C "+up, " -C ."), err
}

// A job is what the template needs to know beside the directory of the harness.
type job struct {
	Version, Go string // of ijongo, and of Go
	Module      string // the prefix of the files of the harness's module
	Unpack      string // the command that unpacks its runtime, or ""
	Follows     bool   // that module builds others from their directories
}

func (w *Workflow) text(j job) (string, error) {
	var b strings.Builder
	err := workflowTemplate.Execute(&b, struct {
		job
		Name, Dir, Prefix string
	}{j, w.name(), w.dir, prefix(w.dir)})
	return b.String(), err
}

// prefix returns what comes before the name of a file in a directory.
func prefix(dir string) string { return strings.TrimPrefix(dir+"/", "./") }

// isOurs reports whether a module is one of ijongo's.
func isOurs(modulePath string) bool { return path.Dir(modulePath) == path.Dir(module.Runtime) }
