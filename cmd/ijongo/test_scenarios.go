package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/cover/gotest"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/testpattern"
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// storedFailures returns the scenarios in the testdata of the packages, and those byte inputs
// of cluster harnesses that have none. Flags -run and -skip select them as FuzzXxx/NAME. It names
// the files that look like scenarios and are not among them.
func storedFailures(ctx context.Context, a *gotest.Args, stderr io.Writer) (files []string, err error) {
	dirs, err := module.Go(ctx, ".", append([]string{"list", "-e", "-f", "{{.Dir}}"}, a.Packages...)...)
	if err != nil {
		return nil, err
	}
	for dir := range strings.Lines(string(dirs)) {
		if dir = strings.TrimSuffix(dir, "\n"); dir == "" {
			continue
		}
		found := storedIn(ctx, dir)
		strays, err := strayScenarios(dir, found)
		if err != nil {
			return nil, err
		}
		for _, file := range strays {
			fmt.Fprintf(stderr, "ijongo: skipped %s: only testdata/scenarios/FuzzXxx/NAME%s is replayed (move it there, or run %s)\n",
				quote.Line(near(file)), campaign.ScenarioExt, selfCommand("replay", pathArg(file)))
		}
		files = append(files, found...)
	}
	run, skip := a.Value("run"), a.Value("skip")
	return slices.DeleteFunc(files, func(file string) bool {
		name := []string{filepath.Base(filepath.Dir(file)), strings.TrimSuffix(filepath.Base(file), campaign.ScenarioExt)}
		return !selects(run, name) || skip != "" && selects(skip, name)
	}), nil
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
		twin := filepath.Join(campaign.ScenarioDir(dir, name), filepath.Base(input)+campaign.ScenarioExt)
		if slices.Contains(pkg.Targets, name) && !slices.Contains(files, twin) {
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
	if !strings.Contains(pattern, "/") {
		matches, _ := regexp.MatchString(pattern, name[0])
		return matches
	}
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

// replayStored replays stored failures as regression tests, and returns the worst exit code.
// Each has a process of its own, as it may build with other versions, tags and variables.
func replayStored(ctx context.Context, files, with []string, env []string, stdout io.Writer) (worst int, err error) {
	program, err := os.Executable()
	if err != nil {
		return 0, err
	}
	for _, file := range files {
		args := []string{"replay", "-q"}
		for _, version := range with {
			args = append(args, "-with", version)
		}
		var printed bytes.Buffer
		cmd := exec.CommandContext(ctx, program, append(args, file)...)
		cmd.Env, cmd.Stdout, cmd.Stderr = env, &printed, &printed
		cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
		if err := cmd.Run(); ctx.Err() != nil {
			return 0, ctx.Err()
		} else if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
			return 0, err
		}
		code, word := cmd.ProcessState.ExitCode(), "ok  "
		if code != 0 {
			worst, word = max(worst, 1, min(code, 2)), "FAIL"
		}
		if _, err := fmt.Fprintf(stdout, "%s\t%s\n%s\n", word, near(file), indent(printed.String())); err != nil {
			return 0, err
		}
	}
	return worst, nil
}
