package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/results"
	"github.com/ijongo/ijongo/internal/revision"
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/internal/untrusted"
	"github.com/ijongo/ijongo/internal/wholefile"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/spell"
)

// A scenarioFile is a scenario on disk.
type scenarioFile struct {
	*scenario.Scenario
	path string
}

func parseScenario(path string, text []byte) (*scenarioFile, error) {
	s, err := scenario.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s:%w", path, err)
	}
	return &scenarioFile{s, path}, nil
}

// errorf returns an error at a place in the file.
func (f *scenarioFile) errorf(at scenario.Pos, format string, args ...any) error {
	return fmt.Errorf("%s:%w", f.path, scenario.Pos{Line: max(at.Line, 1), Col: max(at.Col, 1)}.Errorf(format, args...))
}

// findScenario reads the scenario that s is, or that belongs to its byte input: the one in
// the directory of its failure, or in testdata under the same name.
func (s *schedule) findScenario() (err error) {
	if _, flat, err := args.ParseGoFile(s.text); err == nil && scenario.Is(flat) {
		s.text = flat
	}
	if named := strings.HasSuffix(s.path, campaign.ScenarioExt); named || scenario.Is(s.text) {
		s.scenario, err = parseScenario(s.path, s.text)
		s.written, s.searched = true, !named && inCampaign(s.path) && (s.failure || err == nil && s.scenario.Test == "")
		return err
	}
	dir, twin := filepath.Dir(s.path), ""
	if pkg, name, ok := inTestdata(dir, "fuzz"); ok {
		twin = filepath.Join(campaign.ScenarioDir(pkg, name), filepath.Base(s.path)+campaign.ScenarioExt)
	} else if f, err := campaign.LoadFailure(dir); err == nil && filepath.Base(s.path) == "input" {
		twin = f.ScenarioPath()
	}
	text, err := textfile.Read(twin, scenario.MaxSize)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err == nil {
		s.scenario, err = parseScenario(twin, text)
	}
	return err
}

// inCampaign reports whether a file is below a campaign directory.
func inCampaign(path string) bool {
	for dir := filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := campaign.ReadInfo(dir); !errors.Is(err, os.ErrNotExist) {
			return true
		}
	}
	return false
}

// inTestdata reports whether dir is PACKAGE/testdata/KIND/NAME.
func inTestdata(dir, kind string) (pkg, name string, ok bool) {
	parent := filepath.Dir(dir)
	testdata := filepath.Dir(parent)
	return filepath.Dir(testdata), filepath.Base(dir), filepath.Base(parent) == kind && filepath.Base(testdata) == "testdata"
}

// home returns the package of a scenario, and its import path and fuzz function if the place of
// the file tells them. A file that is in no package belongs to the current directory.
func (f *scenarioFile) home() (pkg, importPath, name string) {
	if pkg, name, ok := inTestdata(filepath.Dir(f.path), "scenarios"); ok {
		return pkg, "", name
	}
	for dir := filepath.Dir(f.path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if info, err := campaign.ReadInfo(dir); err == nil {
			return info.PackageDir(dir), info.Package, info.Target
		}
		if tests, _ := filepath.Glob(filepath.Join(globQuote(dir), "*_test.go")); len(tests) > 0 {
			return dir, "", ""
		}
		if isModule(dir) {
			break
		}
	}
	return ".", "", ""
}

func isModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

func globQuote(path string) string {
	return regexp.MustCompile(`[][*?\\]`).ReplaceAllString(path, `\$0`)
}

// scenarioSuffix marks the directory in which targets are built for scenarios.
const scenarioSuffix = "+scenario"

// target returns the target as the scenario wants it built. It has a directory of its own,
// so that a campaign keeps its settings and its binary.
func (f *scenarioFile) target(ctx context.Context, stderr io.Writer) (*target, error) {
	if r := untrusted.Check(f.Build); r != nil {
		return nil, f.errorf(f.PosOf(r.Key, r.Value), "%v", r)
	}
	if known := f.Build.Known; known != "" && f.Expect != "" && regexp.MustCompile(known).MatchString(f.Expect) { // the parser has compiled it
		return nil, f.errorf(f.PosOf("known", known), "known %q hides the failure that the scenario expects (remove one of the two lines)", known)
	}
	if err := useTags(f.Build.Tags); err != nil {
		return nil, err
	}
	dir, importPath, name := f.home()
	pkg, err := packageOf(ctx, dir, importPath, cmp.Or(f.Test, name))
	if err != nil {
		return nil, fmt.Errorf("the package of %s: %w", f.path, err)
	}
	if name = cmp.Or(f.Test, name); name == "" && len(pkg.Targets) == 1 {
		name = pkg.Targets[0]
	}
	if !slices.Contains(pkg.Targets, name) {
		return nil, f.errorf(f.PosOf("test", name), "no fuzz function %q in %s (%swrite a line: test NAME, with one of %s)",
			name, pkg.ImportPath, spell.Hint(name, pkg.Targets), strings.Join(pkg.Targets, ", "))
	}
	if bundled == nil { // a bundle has no source, and compares the settings with its own
		if err := f.checkFiles(pkg.Dir); err != nil {
			return nil, err
		}
	}
	t := &target{pkg: pkg, name: name, stderr: stderr, scenario: f}
	t.dir = defaultDir(pkg, name) + scenarioSuffix + versionSuffix(f.Build.With)
	t.info = campaign.Info{Target: name, Package: pkg.ImportPath, Dir: pkg.Dir, Timeout: campaign.DefaultTimeout, MemLimit: campaign.DefaultMemLimit}
	t.info.Use(f.Scenario, pkg.Dir)
	t.noteBuildVariables()
	return t, useVersions(ctx, pkg.Dir, t.info.With)
}

// checkFiles returns an error unless the sidecars and the patch that the scenario names are
// regular files. A pipe would keep the build waiting.
func (f *scenarioFile) checkFiles(pkgDir string) error {
	check := func(key, name string) error {
		path := filepath.FromSlash(name)
		if !filepath.IsAbs(path) {
			path = filepath.Join(pkgDir, path)
		}
		if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
			return f.errorf(f.PosOf(key, name), "%s %q: no such regular file (write a path relative to the package, %s)", key, name, near(pkgDir))
		}
		return nil
	}
	var errs []error
	for _, name := range f.Build.Annotations {
		errs = append(errs, check("annotations", name))
	}
	if revision.IsPatch(f.Build.Changed) {
		errs = append(errs, check("changed", f.Build.Changed))
	}
	return errors.Join(errs...)
}

// places returns the functions that the scenario waits for, each once.
func (f *scenarioFile) places() (list []scenario.State) {
	for _, s := range f.States() {
		if s.Kind == scenario.Func && !slices.ContainsFunc(list, func(o scenario.State) bool { return o.Place() == s.Place() }) {
			list = append(list, s)
		}
	}
	return list
}

// annotate writes a sidecar into dir with an annotation for each of the places, and adds it to o.
func (f *scenarioFile) annotate(o *build.Options, dir string) error {
	places := f.places()
	if len(places) == 0 {
		return nil
	}
	var b strings.Builder
	b.WriteString("ijon 1\n")
	for _, s := range places { // two lines each: see blame
		path, function, ok := annot.SplitFunc(s.Name)
		if !ok || !token.IsIdentifier(s.Place()) || strings.ContainsAny(s.Value, "`\n") { // all of it becomes text of a sidecar
			return f.errorf(s.Pos, "%v is no place in a function (write IMPORTPATH.F or IMPORTPATH.(*T).M, and a statement of one line)", s)
		}
		where := "at " + function + " entry"
		if s.Value != "" {
			where = "after `" + s.Value + "` in " + function
		}
		fmt.Fprintf(&b, "package %s\n%s : cover %s ; observe\n", path, where, s.Place())
		o.Packages = append(o.Packages, path)
	}
	name := filepath.Join(dir, fmt.Sprintf("%s%.4x.ijon", placesPrefix, sha256.Sum256([]byte(b.String()))))
	o.More = append(o.More, name)
	if _, err := os.Stat(name); err == nil { // a new time would mean a new build
		return nil
	}
	if err := results.Make(dir); err != nil {
		return err
	}
	return wholefile.Write(name, []byte(b.String()), 0o644)
}

const placesPrefix = "scenario-places-"

var inPlaces = regexp.MustCompile(placesPrefix + `[0-9a-f]+\.ijon:([0-9]+):[0-9]+: (.*)`)

// blame moves an error in the sidecar of annotate to the scenario.
func (f *scenarioFile) blame(err error) error {
	m := inPlaces.FindStringSubmatch(err.Error())
	if m == nil {
		return err
	}
	line, _ := strconv.Atoi(m[1]) // digits
	return f.errorf(f.places()[max(line-2, 0)/2].Pos, "%s: %s", inapplicable, m[2])
}
