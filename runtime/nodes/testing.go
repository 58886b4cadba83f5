//go:build go1.27

package nodes

import (
	"context"
	"fmt"
	"io"
	"os"
	"path"
	"runtime"
	"strings"
	"testing"
	"unicode"

	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// T returns the [testing.TB] of this start of the node, as testify, gomock and zaptest need one. An error ends the run
// with a failure, and a replay shows what it logs.
//
// The test ends after the recovery of a run that has not failed, for one node after the other: the function of
// [Cluster.Stops] returns, Context is canceled, and the functions of Cleanup run, the latest first. A crash ends the
// context too but, like os.Exit, runs no cleanup.
//
// TempDir and ArtifactDir lie in [Env.Dir]. Setenv and Chdir are mistakes, because they would act on all nodes.
func (e *Env[M]) T() testing.TB {
	if e.t == nil {
		e.process.Test.UsesTest()
		e.t = &nodeT{process: e.process, helpers: map[string]bool{}}
	}
	return e.t
}

type nodeT struct {
	testing.TB  // nil; only for its unexported method
	process     *environment.Process
	helpers     map[string]bool // the functions that have called Helper
	registered  []uintptr       // the stack that has added the running cleanup
	artifactDir string
	failed      bool
	skipped     bool
}

// caller returns the innermost function of the user that is no helper. As in package testing, the caller of a cleanup
// is the function that has added it.
func (t *nodeT) caller(skipsHelpers bool) (f runtime.Frame) {
	frames, registered := runtime.CallersFrames(callers()), t.registered
	for more := true; more; {
		var next runtime.Frame
		next, more = frames.Next()
		if registered != nil && strings.HasSuffix(next.Function, "/runtime/nodes.(*nodeT).cleanUp") {
			frames, registered, more = runtime.CallersFrames(registered), nil, true
		}
		if strings.Contains(next.Function, "/runtime/nodes.(*nodeT).") {
			continue
		}
		isOwn := crash.Frame{Func: next.Function}.Own() && !strings.HasSuffix(next.File, "_test.go")
		if isOwn && f.Function != "" || next.Function == "runtime.goexit" { // a helper is the whole task or goroutine
			break
		}
		f = next
		if !skipsHelpers || !t.helpers[f.Function] {
			break
		}
	}
	return f
}

func callers() []uintptr {
	stack := make([]uintptr, 32)
	return stack[:runtime.Callers(2, stack)]
}

func (t *nodeT) fail(text string) {
	t.failed = true
	f := t.caller(true)
	function := crash.Frame{Func: f.Function}.Short()
	t.process.Test.FailTest(function, fmt.Sprintf("%s:%d: %s", path.Base(f.File), f.Line, strings.TrimSpace(text)))
}

func (t *nodeT) failNow(text string) {
	t.fail(text)
	t.process.Test.LeaveTest()
}

func (t *nodeT) Helper()                           { t.helpers[t.caller(false).Function] = true }
func (t *nodeT) Error(args ...any)                 { t.fail(fmt.Sprintln(args...)) }
func (t *nodeT) Errorf(format string, args ...any) { t.fail(fmt.Sprintf(format, args...)) }
func (t *nodeT) Fail()                             { t.fail("Fail is called") }
func (t *nodeT) Fatal(args ...any)                 { t.failNow(fmt.Sprintln(args...)) }
func (t *nodeT) Fatalf(format string, args ...any) { t.failNow(fmt.Sprintf(format, args...)) }
func (t *nodeT) FailNow()                          { t.failNow("Fail is called") }
func (t *nodeT) Failed() bool                      { return t.failed }

func (t *nodeT) Skip(args ...any) {
	t.Log(args...)
	t.SkipNow()
}

func (t *nodeT) SkipNow() {
	t.skipped = true
	t.process.Test.Skip()
	t.process.Test.LeaveTest()
}

func (t *nodeT) Skipf(format string, args ...any) { t.Skip(fmt.Sprintf(format, args...)) }
func (t *nodeT) Skipped() bool                    { return t.skipped }

func (t *nodeT) Log(args ...any) { t.Logf(strings.Repeat("%v ", len(args)), args...) }

func (t *nodeT) Logf(format string, args ...any) {
	if probe.Tracing() {
		probe.Run{}.KeepRandom(func() { t.process.Test.Log(strings.TrimSpace(fmt.Sprintf(format, args...))) })
	}
}

func (t *nodeT) Write(text []byte) (int, error) {
	if probe.Tracing() {
		t.process.Test.Print(string(text))
	}
	return len(text), nil
}

func (t *nodeT) Attr(key, value string) {
	switch {
	case strings.ContainsFunc(key, unicode.IsSpace):
		t.Errorf("the key %q of an attribute has white space", key)
	case strings.ContainsAny(value, "\r\n"):
		t.Errorf("the value %q of an attribute has a line break", value)
	default:
		t.Log(key, value)
	}
}

func (t *nodeT) Output() io.Writer        { return t }
func (t *nodeT) Name() string             { return Name(t.process.ID()) }
func (t *nodeT) Context() context.Context { return t.process.Test.Context() }

func (t *nodeT) Cleanup(f func()) {
	registered := callers()
	t.process.Test.Cleanup(func() { t.cleanUp(f, registered) })
}

func (t *nodeT) cleanUp(f func(), registered []uintptr) {
	t.registered = registered
	f()
}

func (t *nodeT) ArtifactDir() string {
	if t.artifactDir == "" {
		t.artifactDir = t.TempDir()
	}
	return t.artifactDir
}

func (t *nodeT) TempDir() string {
	dir, err := os.MkdirTemp(t.process.Storage.Dir(), "")
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func (t *nodeT) Setenv(string, string) {
	t.process.Refuse("Setenv in a node would act on all nodes (call f.Setenv before nodes.Fuzz)")
}

func (t *nodeT) Chdir(string) {
	t.process.Refuse("Chdir in a node would act on all nodes (write paths that begin with env.Dir())")
}
