package main

import (
	"cmp"
	"context"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/cmd/internal/command/container"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A mounter gives an invocation the paths that its command needs, and no others.
type mounter struct {
	*container.Invocation
	modules  []string // the roots of the modules and workspaces among them
	withheld string   // the home directory or one above it, if the command would have written there
}

// access says whether a command may change a path.
type access bool

const readOnly, writable access = false, true

// ofImage matches the paths that the container needs for itself.
var ofImage = regexp.MustCompile(`^/((dev|proc|sys|usr/local/go)(/.*)?|go|etc|var|usr(/local)?|(usr/)?(s?bin|lib|include|share))?$`)

// add mounts a path, unless that would hide a part of the image, or show all of the user's files.
func (m *mounter) add(name string, a access) {
	switch {
	case name == filepath.Dir(name) || ofImage.MatchString(name):
	case hasHome(name) && !fspath.Exists(filepath.Join(name, "go.mod")):
		if a == writable {
			m.withheld = name
		}
	case a == writable:
		m.Mounts = append(m.Mounts, name)
	default:
		m.ReadOnly = append(m.ReadOnly, name)
	}
}

// hasHome reports whether the user's home directory is dir, or below it.
func hasHome(dir string) bool {
	home, _ := os.UserHomeDir() // without one, Rel fails
	return fspath.Within(dir, home)
}

// addModule mounts the module and the workspace around a place, or else the place itself. What they use or replace
// modules with, and their repository, are only read.
func (m *mounter) addModule(ctx context.Context, place string, a access) {
	var files []string
	if mod := fspath.Nearest(place, "go.mod"); mod != "" {
		files = append(files, filepath.Join(mod, "go.mod"))
	}
	if work := m.workspaceOf(place); work != "" {
		files = append(files, work)
		m.add(work, readOnly) // its directory may be withheld
	}
	if fspath.Nearest(place, "go.mod") == "" {
		m.add(place, a)
	}
	editsSource := m.Args[0] == "suggest" || m.Args[0] == "strip"
	for _, file := range files {
		m.add(filepath.Dir(file), a) // the go command may write go.work.sum
		m.modules = append(m.modules, filepath.Dir(file))
		for _, dir := range dirsOf(file) {
			m.add(dir, access(editsSource))
			m.modules = append(m.modules, dir)
		}
	}
	top, ok := revision.Top(place)
	if !ok || hasHome(top) {
		return
	}
	m.Git = true
	m.add(top, readOnly)
	if storage, err := revision.Storage(ctx, top); err == nil && !fspath.IsDir(filepath.Join(top, ".git")) {
		m.add(storage, readOnly)
	}
	if m.Args[0] == "init" && hasFlag(m.Args, "workflow") {
		m.addOutput(filepath.Join(top, ".github", "workflows"), &m.NewDirs)
	}
}

// workspaceOf returns the go.work that applies to a place, or "".
func (m *mounter) workspaceOf(place string) string {
	switch work := m.Settings["GOWORK"]; work {
	case "off":
		return ""
	case "", "auto":
		return modfiles.Above(place, "go.work")
	default:
		return work
	}
}

// addOutput mounts a path that the command writes. If it is missing, it joins those that the line makes first.
func (m *mounter) addOutput(name string, missing *[]string) {
	for _, alias := range throughLinks(name) {
		m.add(alias, writable)
		if !fspath.Exists(alias) && slices.Contains(m.Mounts, alias) {
			*missing = append(*missing, alias)
		}
	}
}

// addInput mounts a path that the command only reads, if it exists.
func (m *mounter) addInput(name string) {
	if fspath.Exists(name) {
		for _, alias := range throughLinks(name) {
			m.add(alias, readOnly)
		}
	}
}

// addOperand mounts the module or the campaign directory of a path, or else only the path.
func (m *mounter) addOperand(ctx context.Context, name string, a access) {
	name, _, _ = strings.Cut(name, string(filepath.Separator)+"...")
	if !fspath.Exists(name) {
		return
	}
	for _, alias := range throughLinks(name) {
		if fspath.Nearest(alias, "go.mod") != "" || fspath.Exists(filepath.Join(alias, "go.work")) {
			m.addModule(ctx, alias, a)
		} else if campaign := fspath.Nearest(alias, "campaign.json"); campaign != "" {
			m.add(campaign, a)
		} else {
			m.add(alias, readOnly)
		}
	}
}

// addArgs mounts what the arguments of the command name.
func (m *mounter) addArgs(ctx context.Context) {
	command := m.Args[0]
	operands := access(!slices.Contains([]string{"init", "cover", "status"}, command))
	for _, arg := range splitFlags(m.Args) {
		name := m.pathOf(arg.value)
		switch use := useOf(m.Args, arg.flag); {
		case name == "":
		case use == inputPath:
			file, _, _ := strings.Cut(name, "@") // as in -dict FILE@LEVEL
			m.addInput(name)
			if !fspath.IsDir(file) {
				m.addInput(file)
			}
		case use == namedPath:
			_, path, _ := strings.Cut(arg.value, "=")
			if path = m.pathOf(path); fspath.IsDir(path) {
				m.addOperand(ctx, path, readOnly)
			} else {
				m.addInput(path)
			}
		case use == outputFile:
			m.addOutput(name, &m.NewFiles)
		case use == outputDir:
			m.addOutput(name, &m.NewDirs)
		case use == replacedDir:
			m.addOutput(filepath.Dir(name), &m.NewDirs)
		case command == "init" && fspath.Nearest(name, "go.mod") == "": // it may be meant for the disk of the server
		default:
			for _, dir := range patterns.ModuleDirs(filepath.ToSlash(arg.value)) {
				m.addModule(ctx, dir, operands)
			}
			m.addOperand(ctx, name, operands)
			if command == "minimize" && !hasFlag(m.Args, "o") && fspath.Exists(name) && !fspath.IsDir(name) {
				m.addOutput(name+".min", &m.NewFiles)
			}
		}
	}
}

// addSettings mounts what Go's settings name, such as a proxy of files or an overlay.
func (m *mounter) addSettings() {
	for _, proxy := range strings.FieldsFunc(m.Settings["GOPROXY"], func(r rune) bool { return r == ',' || r == '|' }) {
		m.addInput(m.pathOf(proxy))
	}
	for word := range strings.FieldsSeq(m.Settings["GOFLAGS"]) {
		flag, value, _ := strings.Cut(strings.TrimLeft(word, "-"), "=")
		name := m.pathOf(value)
		m.addInput(name)
		var overlay struct{ Replace map[string]string }
		if flag == "modfile" {
			m.addInput(strings.TrimSuffix(name, ".mod") + ".sum")
		} else if flag == "overlay" && wholefile.ReadJSON(name, &overlay, "") == nil { // the go command reports an error
			for _, file := range overlay.Replace {
				m.addInput(m.pathOf(file))
			}
		}
	}
}

// pathOf returns the absolute path that a word may be, or "".
func (m *mounter) pathOf(word string) string {
	if u, err := url.Parse(word); err == nil && u.Scheme == "file" {
		word = u.Path
	}
	if cmp.Or(word, "-") == "-" || strings.Contains(word, "://") {
		return ""
	}
	return filepath.Clean(modfiles.Resolve(m.Dir, word))
}

// throughLinks returns a path, and the others that it becomes as its symbolic links are followed one by one.
// A link in a mounted directory is followed inside the container.
func throughLinks(name string) []string {
	names := []string{name}
	for i := 0; i < len(names); i++ {
		for link := names[i]; link != filepath.Dir(link) && !ofImage.MatchString(link); link = filepath.Dir(link) {
			target, err := os.Readlink(link)
			next := filepath.Join(modfiles.Resolve(filepath.Dir(link), target), names[i][len(link):])
			if err == nil && fspath.Exists(link) && !slices.Contains(names, next) {
				names = append(names, next)
			}
		}
	}
	return names
}

// dirsOf returns the existing directories that a go.mod or go.work names. The go command reports
// what is wrong with the file.
func dirsOf(file string) (dirs []string) {
	text, _ := os.ReadFile(file)
	var names []string
	var replaced []*modfile.Replace
	if f, err := modfile.ParseWork(file, text, nil); err == nil {
		replaced = f.Replace
		for _, u := range f.Use {
			names = append(names, u.Path)
		}
	} else if f, err := modfile.Parse(file, text, nil); err == nil {
		replaced = f.Replace
	}
	for _, r := range replaced {
		if r.New.Version == "" {
			names = append(names, r.New.Path)
		}
	}
	for _, name := range names {
		name = modfiles.Resolve(filepath.Dir(file), name)
		if fspath.IsDir(name) {
			dirs = append(dirs, throughLinks(filepath.Clean(name))...)
		}
	}
	return dirs
}
