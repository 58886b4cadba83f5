package trial

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"time"

	"github.com/ijongo/ijongo/internal/goenv"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
)

// GoTarget is the subject as go test -fuzz builds it. The harness imports package
// ijon, and nothing is instrumented by it.
func (s *Build) GoTarget(ctx context.Context) (string, error) {
	if s.goTest != "" {
		return s.goTest, nil
	}
	path := filepath.Join(s.dir, "go.test")
	if _, err := goenv.From(ctx).Go(ctx, s.pkg.Dir, "test", "-c", "-vet=off", "-fuzz=^"+target+"$", "-o", path, "."); err != nil {
		return "", fmt.Errorf("%s: %w", s.Name, err)
	}
	s.goTest = path
	return path, nil
}

var goFail = regexp.MustCompile(`(?m)^\s*--- FAIL: ` + target + `.*\n\s+--- FAIL.*\n(.*)`)

// RunGo runs a campaign of go test -fuzz, which takes no seed, for as many
// seconds as the plan has CPU time. Minimising is off, so that all of the time
// goes into the search.
func (s *Build) RunGo(ctx context.Context, binary string, p Plan) (Campaign, error) {
	c := Campaign{Measure: p.Measure, Subject: s.Name, Arm: p.Arm.Name, Seed: p.Seed, Budget: p.Budget}
	dir, err := os.MkdirTemp(s.dir, "go-")
	if err != nil {
		return c, err
	}
	defer os.RemoveAll(dir)
	limit := time.Duration(p.CPU * float64(time.Second))
	cmd := exec.CommandContext(ctx, binary, "-test.run=^$", "-test.fuzz=^"+target+"$", "-test.parallel=1",
		"-test.fuzzminimizetime=1x", "-test.fuzzcachedir="+filepath.Join(dir, "cache"), "-test.fuzztime="+limit.String())
	cmd.Dir = dir
	cmd.Env = append(append(os.Environ(), "GOGC=400", "GOMAXPROCS=1"), s.Env...)
	printed, err := cmd.CombinedOutput()
	if ctx.Err() != nil {
		return c, ctx.Err()
	}
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		return c, err
	}
	c.CPU = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds() // with its worker
	m := goFail.FindSubmatch(printed)
	switch {
	case m == nil && err != nil:
		return c, fmt.Errorf("%s: %s: %w\n%s", s.Name, goFuzz, err, printed)
	case m == nil:
		return c, nil
	}
	c.Found, c.Key = true, string(bytes.TrimSpace(m[1]))
	input, err := goInput(dir)
	if err != nil {
		return c, err
	}
	return c, s.Control.review(ctx, s, &c, find{input: input})
}

// goInput is the failing input that go test -fuzz has written.
func goInput(dir string) ([]byte, error) {
	files, err := filepath.Glob(filepath.Join(dir, "testdata", "fuzz", target, "*"))
	if err != nil || len(files) != 1 {
		return nil, fmt.Errorf("%s has written %d inputs instead of one: %v", goFuzz, len(files), err)
	}
	text, err := os.ReadFile(files[0])
	if err != nil {
		return nil, err
	}
	_, input, err := args.ParseGoFile(text)
	return input, err
}
