package stored

import (
	"context"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/testpattern"
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// List returns the scenarios in the testdata of the packages, and those byte inputs of cluster
// harnesses that have none. The patterns run and skip of go test select them as FuzzXxx/NAME.
// strays are the files that look like scenarios, but lie elsewhere.
func List(ctx context.Context, packages []string, run, skip string) (files, strays []string, err error) {
	dirs, err := module.Go(ctx, ".", append([]string{"list", "-e", "-f", "{{.Dir}}"}, packages...)...)
	if err != nil {
		return nil, nil, err
	}
	for dir := range strings.FieldsFuncSeq(string(dirs), func(r rune) bool { return r == '\n' }) {
		found := storedIn(ctx, dir)
		others, err := strayScenarios(dir, found)
		if err != nil {
			return nil, nil, err
		}
		files, strays = append(files, found...), append(strays, others...)
	}
	return slices.DeleteFunc(files, func(file string) bool {
		name := []string{filepath.Base(filepath.Dir(file)), strings.TrimSuffix(filepath.Base(file), campaign.ScenarioExt)}
		return !selects(run, name) || skip != "" && selects(skip, name)
	}), strays, nil
}

func storedIn(ctx context.Context, dir string) (files []string) {
	files, _ = filepath.Glob(filepath.Join(campaign.ScenarioDir(quote.Glob(dir), "*"), "*"+campaign.ScenarioExt)) // the patterns are right
	inputs, _ := filepath.Glob(filepath.Join(quote.Glob(dir), "testdata", "fuzz", "*", "*"))
	if len(inputs) == 0 {
		return files
	}
	pkg, err := build.Find(ctx, dir)
	if err != nil || !pkg.Simulated { // go test says what is wrong with the package
		return files
	}
	for _, input := range inputs {
		name := filepath.Base(filepath.Dir(input))
		if slices.Contains(pkg.Targets, name) && !slices.Contains(files, scenarioBeside(dir, name, input)) {
			files = append(files, input)
		}
	}
	return files
}

// strayScenarios returns the files in a package's directory and below its testdata that look like
// scenarios, but for those that are replayed. Other modules in testdata are left out.
func strayScenarios(dir string, replayed []string) (strays []string, err error) {
	testdata := filepath.Join(dir, "testdata")
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch inside := path == testdata || strings.HasPrefix(path, testdata+string(filepath.Separator)); {
		case path == dir:
			return err
		case err != nil: // a test may need a directory that it cannot read
		case d.IsDir() && (!inside || module.IsRoot(path)):
			return fs.SkipDir
		case !d.IsDir() && !slices.Contains(replayed, path) && looksLikeScenario(path, dir):
			strays = append(strays, path)
		}
		return nil
	})
	return strays, err
}

// looksLikeScenario goes by the name of a file, such as x.scenario.txt, and where scenarios
// belong also by its first line.
func looksLikeScenario(path, pkgDir string) bool {
	name := strings.ToLower(filepath.Base(path))
	if strings.HasSuffix(strings.TrimSuffix(name, ".txt"), campaign.ScenarioExt) {
		return true
	}
	if !strings.HasPrefix(path, campaign.ScenarioDir(pkgDir, "")+string(filepath.Separator)) {
		return false
	}
	text, err := textfile.Read(path, scenario.MaxSize)
	return err == nil && scenario.Is(text)
}

// selects reports whether a pattern of go test matches a name, element by element. A
// pattern that is malformed selects nothing: go test reports it.
func selects(pattern string, name []string) bool {
	return slices.ContainsFunc(testpattern.Split(pattern, '|'), func(alternative string) bool {
		parts := testpattern.Split(alternative, '/')
		for i, part := range parts[:min(len(parts), len(name))] {
			if matches, _ := regexp.MatchString(part, name[i]); !matches {
				return false
			}
		}
		return true
	})
}
