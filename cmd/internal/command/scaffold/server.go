package scaffold

import (
	"context"
	"errors"
	"fmt"
	"go/build"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	xmodule "golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// A Server is the package under test: a main package, or else a library.
type Server struct {
	Path string // import path

	name  string           // of the package; unknown until it is downloaded
	query string           // the version to download, unless it is local
	local []*module.Listed // modules in directories, its own first
}

// FindServer resolves the argument of ijongo init: a directory, or an import path with an
// optional @VERSION. Without one it is the version that the module in the current directory
// builds, or else the latest.
func FindServer(ctx context.Context, arg string) (*Server, error) {
	if err := goenv.From(ctx).RefuseOtherFiles(); err != nil { // go mod edit would change that file
		return nil, err
	}
	info, err := os.Stat(arg)
	switch {
	case err == nil && info.IsDir():
		return localServer(ctx, arg)
	case err == nil || build.IsLocalImport(arg) || filepath.IsAbs(arg):
		return nil, offer(fmt.Errorf("%s: not a directory (name the directory or the import path of a main package or a library)", arg), arg, localCommands(arg))
	}
	path, query, versioned := strings.Cut(arg, "@")
	if xmodule.CheckImportPath(path) != nil || strings.Contains(path, "...") || versioned && query == "" {
		return nil, fmt.Errorf("%s: not an import path (name one package, such as example.com/kv/cmd/server@v1.2.0)", arg)
	}
	if versioned {
		return &Server{Path: path, query: query}, nil
	}
	switch m, err := module.Providing(ctx, ".", path); {
	case err != nil: // there is no module here, or it does not have the package
		if err := missingHere(ctx, path); err != nil {
			return nil, err
		}
		return &Server{Path: path, query: "latest"}, nil
	case m.Main || m.Replace != nil:
		return localServer(ctx, filepath.Join(m.Dir, filepath.FromSlash(strings.TrimPrefix(path, m.Path))))
	default:
		return &Server{Path: path, query: m.Version}, nil
	}
}

// missingHere returns an error if path is a slip for a main package of the module in the current
// directory. A download would fail too, and not say why.
func missingHere(ctx context.Context, path string) error {
	m, err := goenv.DecodeOne[module.Listed](module.Go(ctx, ".", "list", "-m", "-json"))
	if err != nil || m.Dir == "" || !strings.HasPrefix(path, m.Path+"/") {
		return nil // no module, several, or another one
	}
	if list := commands(m.Dir, m.Path); spell.Nearest(path, list) != "" && !slices.Contains(list, path) {
		return offer(fmt.Errorf("%s: no such package in %s", path, m.Path), path, list)
	}
	return nil
}

func localServer(ctx context.Context, dir string) (*Server, error) {
	p, err := goenv.DecodeOne[struct {
		ImportPath, Name string
		Module           *module.Listed
	}](module.Go(ctx, dir, "list", "-find", "-json=ImportPath,Name,Module", "."))
	if err != nil {
		return nil, offer(fmt.Errorf("%s: %w (name the directory of a main package or a library)", dir, err), dir, localCommands(dir))
	}
	if p.Module == nil {
		return nil, fmt.Errorf("%s: not in a module (write a go.mod: go mod init)", dir)
	}
	s := &Server{Path: p.ImportPath, name: p.Name, local: []*module.Listed{p.Module}}
	modules, err := goenv.Decode[*module.Listed](module.Go(ctx, dir, "list", "-m", "-json")) // several in a workspace
	if err != nil {
		return nil, err
	}
	for _, m := range modules {
		if m.Path != p.Module.Path && m.Path != module.Runtime {
			s.local = append(s.local, m)
		}
	}
	return s, nil
}

// harnessModule is the path of the new module. That for a local server lies below the
// server's, so that clients may import its internal packages.
func (s *Server) harnessModule() string {
	if len(s.local) == 0 {
		return "harness"
	}
	parent := s.local[0].Path
	if i := strings.LastIndex(s.Path+"/", "/internal/"); s.isLibrary() && i > len(parent) {
		parent = s.Path[:i] // no package outside it may import the library
	}
	return parent + "/" + shipped.HarnessName
}

func (s *Server) isLibrary() bool { return s.name != "" && s.name != "main" }

// require makes the go.mod in dir build the server.
func (s *Server) require(ctx context.Context, dir string) error {
	modules := s.local
	if len(modules) == 0 {
		if _, err := module.Go(ctx, dir, "get", s.Path+"@"+s.query); err != nil {
			if strings.Contains(err.Error(), "does not contain package") {
				return offer(err, s.Path, releasedCommands(ctx, dir, s.Path, s.query))
			}
			return err
		}
		m, err := module.Providing(ctx, dir, s.Path)
		if err != nil {
			if strings.Contains(err.Error(), "no required module provides") { // go get also takes a module
				err = fmt.Errorf("%s: a module, not a package (name the server's command, or the library's package)", s.Path)
				return offer(err, s.Path, releasedCommands(ctx, dir, s.Path, s.query))
			}
			return err
		}
		modules = []*module.Listed{m}
		name, err := module.Go(ctx, dir, "list", "-e", "-find", "-f", "{{.Name}}", s.Path)
		if err != nil {
			return err
		}
		s.name = strings.TrimSpace(string(name))
	}
	for _, m := range modules {
		if err := m.RepeatReplacements(dir); err != nil {
			return err
		}
	}
	edit := []string{"mod", "edit", "-fmt"}
	if !s.isLibrary() {
		edit = append(edit, "-tool="+s.Path)
	}
	for _, m := range s.local {
		edit = append(edit, "-replace="+m.Path+"="+module.Relative(dir, m.Dir))
	}
	if _, err := module.Go(ctx, dir, edit...); err != nil {
		return err
	}
	return s.copySums(dir)
}

// copySums starts the go.sum in dir with those of a local server. The go command would otherwise ask the
// checksum database about every dependency again, which fails without a network.
func (s *Server) copySums(dir string) error {
	hashes := map[xmodule.Version]string{}
	for _, m := range s.local {
		text, err := os.ReadFile(filepath.Join(m.Dir, "go.sum"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for line := range strings.Lines(string(text)) {
			if words := strings.Fields(line); len(words) == 3 { // the go command allows no other lines but empty ones
				hashes[xmodule.Version{Path: words[0], Version: words[1]}] = words[2]
			}
		}
	}
	if len(hashes) == 0 {
		return nil
	}
	// The go command leaves a complete file as it is, but go mod tidy -diff wants its own form.
	modules := slices.Collect(maps.Keys(hashes))
	xmodule.Sort(modules)
	var sums strings.Builder
	for _, m := range modules {
		fmt.Fprintln(&sums, m.Path, m.Version, hashes[m])
	}
	return create(filepath.Join(dir, "go.sum"), sums.String())
}
