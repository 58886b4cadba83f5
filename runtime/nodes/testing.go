//go:build go1.26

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

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// T returns a [testing.TB] for this node, as testify and zaptest need one. An error ends the run with a failure, and
// a replay shows what it logs. A node ends as in a crash, so it runs no function of Cleanup. TempDir lies in [Env.Dir].
// Setenv and Chdir are mistakes, because they would act on all nodes.
func (e *Env[M]) T() testing.TB { return &nodeT{process: e.process, helpers: map[string]bool{}} }

type nodeT struct {
	testing.TB // nil; only for its unexported method
	process    *environment.Process
	helpers    map[string]bool // the functions that have called Helper
}

// caller returns the innermost function of the user that is no helper.
func (t *nodeT) caller(skipsHelpers bool) (f runtime.Frame) {
	var stack [32]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(3, stack[:])])
	for more := true; more; {
		next, ok := frames.Next()
		more = ok
		if strings.Contains(next.Function, "/runtime/nodes.(*nodeT).") {
			continue
		}
		isOwn := crash.Frame{Func: next.Function}.Own() && !strings.HasSuffix(next.File, "_test.go")
		if isOwn && f.Function != "" { // a helper is the whole task
			break
		}
		f = next
		if !skipsHelpers || !t.helpers[f.Function] {
			break
		}
	}
	return f
}

func (t *nodeT) fail(text string) {
	f := t.caller(true)
	function := crash.Frame{Func: f.Function}.Short()
	t.process.FailTest(function, fmt.Sprintf("%s:%d: %s", path.Base(f.File), f.Line, strings.TrimSpace(text)))
}

func (t *nodeT) Helper()                           { t.helpers[t.caller(false).Function] = true }
func (t *nodeT) Error(args ...any)                 { t.fail(fmt.Sprintln(args...)) }
func (t *nodeT) Errorf(format string, args ...any) { t.fail(fmt.Sprintf(format, args...)) }
func (t *nodeT) Fail()                             { t.fail("Fail is called") }
func (t *nodeT) Fatal(args ...any)                 { t.Error(args...) }
func (t *nodeT) Fatalf(format string, args ...any) { t.Errorf(format, args...) }
func (t *nodeT) FailNow()                          { t.Fail() }
func (t *nodeT) Failed() bool                      { return false }

func (t *nodeT) Skip(args ...any) {
	t.Log(args...)
	t.SkipNow()
}

func (t *nodeT) Skipf(format string, args ...any) { t.Skip(fmt.Sprintf(format, args...)) }
func (t *nodeT) SkipNow()                         { t.process.Skip() }
func (t *nodeT) Skipped() bool                    { return false }

func (t *nodeT) Log(args ...any) { t.Logf(strings.Repeat("%v ", len(args)), args...) }

func (t *nodeT) Logf(format string, args ...any) {
	if ijon.Tracing() {
		ijon.Run{}.KeepRandom(func() { t.process.Log(strings.TrimSpace(fmt.Sprintf(format, args...))) })
	}
}

func (t *nodeT) Write(text []byte) (int, error) {
	t.Logf("%s", text)
	return len(text), nil
}

func (t *nodeT) Output() io.Writer        { return t }
func (t *nodeT) Attr(key, value string)   { t.Log(key, value) }
func (t *nodeT) Name() string             { return Name(t.process.ID()) }
func (t *nodeT) Cleanup(func())           {}
func (t *nodeT) Context() context.Context { return context.Background() }
func (t *nodeT) ArtifactDir() string      { return t.TempDir() }

func (t *nodeT) TempDir() string {
	dir, err := os.MkdirTemp(t.process.Dir(), "")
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
