package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// dependencies are tested from a module that requires them, so they get no preemption
// points between their statements.
var dependencies = []subject{
	{module: "github.com/go-chi/chi/v5@v5.5.0", packages: "github.com/go-chi/chi/v5 github.com/go-chi/chi/v5/middleware"},
	{module: "go.uber.org/zap@v1.28.0", packages: "go.uber.org/zap go.uber.org/zap/zapcore"},
	{module: "github.com/uber-go/tally/v4@v4.1.17", packages: "github.com/uber-go/tally/v4"},
	{module: "github.com/stretchr/testify@v1.12.1", packages: "github.com/stretchr/testify/assert github.com/stretchr/testify/mock github.com/stretchr/testify/suite"},
}

// prepare makes dir the module from which the subject is tested.
func (s subject) prepare(ctx context.Context, dir string) error {
	if !slices.ContainsFunc(dependencies, func(d subject) bool { return d.module == s.module }) {
		return s.fetch(ctx, dir)
	}
	mod := "module user\n\ngo 1.26\n\nrequire " + strings.Replace(s.module, "@", " ", 1) + "\n"
	if err := writeFiles(dir, map[string]string{"go.mod": mod}); err != nil {
		return err
	}
	_, err := command(ctx, dir, "go", append([]string{"list", "-mod=mod", "-test", "-deps"}, strings.Fields(s.packages)...)...)
	return err
}

var (
	testFunc   = regexp.MustCompile(`(?m)^func (Test\w*)\(\w+ \*testing\.T\)`)
	testMethod = regexp.MustCompile(`(?m)^func \(s\) Test(\w+)\(`)
)

// sample returns the value of -run that selects n of the subject's tests at random, or all of
// them if n is 0. It reads the names from the source, which saves a build.
func (s subject) sample(ctx context.Context, dir string, n int) (string, error) {
	if n == 0 {
		return s.run, nil
	}
	const files = `{{range .TestGoFiles}}{{$.Dir}}/{{println .}}{{end}}{{range .XTestGoFiles}}{{$.Dir}}/{{println .}}{{end}}`
	out, err := command(ctx, dir, "go", slices.Concat([]string{"list", "-f", files}, s.flags, strings.Fields(s.packages))...)
	if err != nil {
		return "", err
	}
	declaration, parent := testFunc, ""
	if s.methods {
		declaration, parent = testMethod, "^Test$/"
	}
	run, skip := regexp.MustCompile(s.run), regexp.MustCompile(cmp.Or(s.skip, "^$"))
	var names []string
	for file := range strings.FieldsFuncSeq(string(out), func(r rune) bool { return r == '\n' }) {
		source, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		for _, m := range declaration.FindAllSubmatch(source, -1) {
			if run.Match(m[1]) && !skip.Match(m[1]) {
				names = append(names, string(m[1]))
			}
		}
	}
	return parent + "^(" + strings.Join(draw(names, n), "|") + ")$", nil
}

// seeded runs ijongo test, and returns its output and the CPU time of all its processes.
func seeded(ctx context.Context, ijongo, dir string, args ...string) (out string, cpu time.Duration, err error) {
	cmd := exec.CommandContext(ctx, ijongo, append([]string{"test"}, args...)...)
	var stdout, stderr bytes.Buffer
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, &stdout, &stderr
	if err := cmd.Run(); broken(err) {
		return "", 0, fmt.Errorf("%w\n%s%s", err, &stdout, &stderr)
	}
	return stdout.String() + stderr.String(), cpuOf(cmd), nil
}

// gate prints what ijongo test -ci reports for each subject, for a reader to judge.
func (v *survey) gate(ctx context.Context, ijongo string, which *regexp.Regexp, seeds int) (err error) {
	for _, s := range slices.Concat(dependencies, subjects) {
		if !which.MatchString(s.module) {
			continue
		}
		out, cpu, failed := v.gateOne(ctx, ijongo, s, seeds)
		fmt.Printf("## %s (-tests %d -seeds %d: %.0f CPU s with the build)\n\n%s\n", s, v.most, seeds, cpu.Seconds(), out)
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", s, failed))
		}
		if err := errors.Join(ctx.Err(), os.RemoveAll(v.dir)); err != nil {
			return err
		}
	}
	return err
}

func (v *survey) gateOne(ctx context.Context, ijongo string, s subject, seeds int) (out string, cpu time.Duration, err error) {
	if err := s.prepare(ctx, v.dir); err != nil {
		return "", 0, err
	}
	run, err := s.sample(ctx, v.dir, v.most)
	if err != nil {
		return "", 0, err
	}
	args := []string{"-ci", fmt.Sprint("-seeds=", seeds), "-run=" + run, "-skip=" + s.skip}
	return seeded(ctx, ijongo, v.dir, slices.Concat(args, s.flags, strings.Fields(s.packages))...)
}

// shortTests differ in what their binaries initialise.
var shortTests = []struct{ name, imports, body string }{
	{"two goroutines", "", "c := make(chan int); go func() { c <- 1 }(); <-c"},
	{"an HTTP handler", `"net/http"; "net/http/httptest"`, `http.NotFound(httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil))`},
}

// rates compares the seeds per CPU second of two commands. They take turns, as the load of a
// machine changes the CPU time of the same work.
func (v *survey) rates(ctx context.Context, commands []string, seeds int) error {
	fmt.Println("| test | seeds per CPU second | with the other command | ratio |\n|---|---|---|---|")
	for _, t := range shortTests {
		source := fmt.Sprintf("package short\n\nimport (\"testing\"; %s)\n\nfunc TestShort(t *testing.T) { %s }\n", t.imports, t.body)
		if err := writeFiles(v.dir, map[string]string{"go.mod": "module short\n\ngo 1.26\n", "short_test.go": source}); err != nil {
			return err
		}
		for _, ijongo := range commands {
			if _, _, err := seeded(ctx, ijongo, v.dir, "-seeds=1", "."); err != nil { // fills the build cache
				return err
			}
		}
		var rates [2][]float64
		for range 3 { // in turn, so that the load of the machine affects both alike
			for i, ijongo := range commands {
				rate, err := v.rate(ctx, ijongo, seeds)
				if err != nil {
					return err
				}
				rates[i] = append(rates[i], rate)
			}
		}
		ours, other := stat.Middle(rates[0]), stat.Middle(rates[1])
		fmt.Printf("| %s | %.0f | %.0f | %.1f |\n", t.name, ours, other, ours/other)
	}
	return nil
}

// rate returns the seeds per CPU second of all processes, less what a search with one seed costs.
func (v *survey) rate(ctx context.Context, ijongo string, seeds int) (float64, error) {
	_, one, err := seeded(ctx, ijongo, v.dir, "-seeds=1", ".")
	if err != nil {
		return 0, err
	}
	_, all, err := seeded(ctx, ijongo, v.dir, fmt.Sprint("-seeds=", 1+seeds), ".")
	return float64(seeds) / (all - one).Seconds(), err
}
