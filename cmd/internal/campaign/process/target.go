package process

import (
	"bytes"
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/untrusted"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/secret"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Target is a test binary and the fuzz function in it.
type Target struct {
	Binary string // path of the test binary
	Dir    string // where it runs: the directory of its package
	Name   string // FuzzXxx

	Env   []string // NAME=VALUE, in addition to those of this process
	Unset []string // the names of variables that it does not get

	// Optional has the names of the variables that it gets, and whose values no failure records.
	Optional []string
	secrets  *secret.Hider // may be nil

	MemLimit int64 // of a process, in bytes; 0 is none

	// SnapshotMemory bounds the snapshots that a process keeps of a simulated cluster, in bytes.
	// 0 is wire.DefaultSnapshotMemory, and with a negative number it keeps none.
	SnapshotMemory int64

	// Mutant is the switch of all runs, in a build with mutants; see On in the runtime's type Mutants.
	Mutant int

	// BuildPlain writes the package's test binary without instrumentation to a path. If it is nil, no failure
	// is tried in plain go test.
	BuildPlain func(ctx context.Context, path string) error

	// Checks is what the build knows of the checks. If it is nil, a scenario passes although its check is gone.
	Checks *judge.Code

	// Edges are those of the binary's counters. Without them, the branches that nodes take have no places.
	Edges []*cover.Edge

	pace  *Pace        // holds back the runs of its Runners; may be nil
	meter *meter.Meter // counts the CPU time of its processes; may be nil
	Lanes int          // how many processes a Runner may have; 0 until that is known
}

// Meter returns what counts the CPU time of the target's processes, or nil. It is no exported field, because the
// benchmarks send a Target with package gob.
func (t *Target) Meter() *meter.Meter { return t.meter }

// SetMeter lets m count the CPU time of the target's processes.
func (t *Target) SetMeter(m *meter.Meter) { t.meter = m }

// Command returns the command that starts the target.
func (t Target) Command() []string {
	return []string{t.Binary, "-test.run=^" + t.Name + "$", "-test.paniconexit0", "-test.timeout=0"}
}

// environ returns the environment of a process of t, given that of this process.
func (t Target) environ(inherited []string) []string {
	return slices.DeleteFunc(slices.Concat(inherited, t.Env), func(v string) bool {
		return slices.Contains(t.Unset, untrusted.VariableName(v))
	})
}

// HasValues reports whether the processes of t get the values that a failure has recorded.
func (t Target) HasValues(recorded []string) bool {
	return !slices.ContainsFunc(recorded, func(v string) bool {
		name, value, hasValue := strings.Cut(v, "=")
		return hasValue && goenv.Env(t.Env).Get(name) != value
	})
}

// A TargetError says why a target cannot be fuzzed, and what it printed.
type TargetError struct {
	What   string
	Output string
}

func (e *TargetError) Error() string {
	if e.Output == "" {
		return e.What
	}
	return e.What + "; it printed:\n" + e.Output
}

// DefaultTimeout is the timeout of a run if the user sets none.
const DefaultTimeout = 10 * time.Second

// DefaultMemLimit is the memory of a process if the user sets no limit.
const DefaultMemLimit = 2 << 30

// convertedMasks returns [wire.Config.Masks]. It reads the file for each process, since a search may rewrite it.
func (t Target) convertedMasks() string {
	stored, err := textfile.Read(filepath.Join(t.Dir, wire.MasksFile(t.Name)), textfile.MaxSize)
	if err != nil {
		return "" // a target that has masks reads the file too, and reports the error
	}
	if text := migrate.Masks(textfile.Decode(stored)); !bytes.Equal(text, stored) {
		return string(text)
	}
	return ""
}

// MaxIdleDeaths is how many processes in a row may die before any run, or on the same input, until that is an error.
const MaxIdleDeaths = 3

// RunTest runs one test of the binary as go test -v does, and returns what it has printed. A timeout of 0 is none.
func (t Target) RunTest(ctx context.Context, test string, timeout time.Duration) (printed string, failed bool, err error) {
	var out Output
	cmd := exec.CommandContext(ctx, t.Binary, "-test.v", "-test.paniconexit0", "-test.run="+test, "-test.timeout="+timeout.String())
	cmd.Dir = t.Dir
	cmd.Env = t.environ(cmd.Environ())
	cmd.Stdout, cmd.Stderr = &out, &out
	cmd.SysProcAttr = posix.Child(syscall.SIGKILL)
	cmd.WaitDelay = Grace
	if err := cmd.Start(); err != nil {
		return "", false, err
	}
	sacrifice(cmd.Process.Pid)
	_, failed = errors.AsType[*exec.ExitError](cmd.Wait())
	posix.Kill(-cmd.Process.Pid, syscall.SIGKILL) // an error means that it has left no process
	return out.String(), failed, ctx.Err()
}
