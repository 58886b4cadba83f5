//go:build go1.27

package crash

import (
	"context"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestParseHeader(t *testing.T) {
	for line, want := range map[string]Header{
		"goroutine 7 [running]:\nmain.f()":                                   {Name: "7", State: "running"},
		"goroutine A [sync.Mutex.Lock]:":                                     {Name: "A", State: "sync.Mutex.Lock"},
		"goroutine 7 gp=0xc0 m=nil [select (no cases)]:":                     {Name: "7", State: "select (no cases)", OffThread: true},
		"goroutine 7 gp=0xc0 m=1 mp=0xb0 [running, locked to thread]:":       {Name: "7", State: "running"},
		"goroutine 7 [chan send (leaked) (scan), 12 minutes]:":               {Name: "7", State: "chan send"},
		"goroutine 7 [sleep (durable), synctest bubble 3]:":                  {Name: "7", State: "sleep"},
		"goroutine 7 [chan receive (nil chan)] {task: flush}:":               {Name: "7", State: "chan receive (nil chan)"},
		`goroutine 7 [running] {a: " m=nil [select]:", "b c": "}, locked"}:`: {Name: "7", State: "running"},
	} {
		got, ok := ParseHeader(line)
		if got.tail = ""; !ok || got != want {
			t.Errorf("%q is %+v, %v", line, got, ok)
		}
	}
	for _, line := range []string{
		"", "goroutine 7", "goroutine 7 [running]", "goroutine A waits in f (a.go:1) for [x]:", "goroutine seven [running]:",
		"goroutine 7 p=1 [running]:", "goroutine 7 [running, pinned]:", "goroutine 7 [running] <main>:",
	} {
		if h, ok := ParseHeader(line); ok {
			t.Errorf("%q is %+v", line, h)
		}
	}
}

func TestAllStacksRefusesWhatItDoesNotKnow(t *testing.T) {
	const first = "goroutine 1 [select]:\nm.f(...)\n\t/m/f.go:1 +0x1\n...7 frames elided...\ncreated by m.g in goroutine 2\n\t/m/g.go:2\n\n"
	const whole = first + "goroutine 2 [sleep] {a: b}:\nm.h({0x1, 0x2})\n\t/m/h.go:3\n"
	for size := range len(whole) + 1 {
		if _, err := AllStacks(whole[:size]); err != nil {
			t.Errorf("the first %d bytes: %v", size, err)
		}
	}
	for _, second := range []string{
		"goroutine 2 [sleep] <a>:\nm.h()\n\t/m/h.go:3\n",
		"task 2 [sleep]:\nm.h()\n\t/m/h.go:3\n",
		"goroutine 2 [sleep]:\nlabels: a\nm.h()\n\t/m/h.go:3\n",
		"goroutine 2 [sleep]:\nm.h()\n\t/m/h.go:3 (inlined)\n",
	} {
		if stacks, err := AllStacks(first + second); err == nil {
			t.Errorf("%q is read as %q", second, stacks)
		}
	}
}

func TestStackOfALabelledGoroutine(t *testing.T) {
	t.Setenv("GODEBUG", "tracebacklabels=1")
	pprof.Do(t.Context(), pprof.Labels("task", "a]:\n\nb"), func(context.Context) {
		text := make([]byte, 1<<20)
		stacks, err := AllStacks(string(text[:runtime.Stack(text, true)]))
		if err != nil || len(stacks) < 2 {
			t.Fatalf("%d stacks, %v", len(stacks), err)
		}
		h, _ := ParseHeader(stacks[0])
		if h.Number() != CurrentGoroutine() || h.Named("N") != `goroutine N [running] {task: "a]:\n\nb"}:` {
			t.Errorf("goroutine %d has the stack\n%s", CurrentGoroutine(), stacks[0])
		}
	})
}

// sourceOfGo returns the directory of the standard library.
func sourceOfGo(t *testing.T) string {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(strings.TrimSpace(string(root)), "src")
}

// parsedPrints has the constant texts that this package can read, by the function of the Go runtime that prints them.
var parsedPrints = map[string][]string{
	"goroutineheader": {
		"goroutine ", " gp=", " m=", " mp=", " m=nil", " [", " (leaked)", " (scan)", " (durable)", ", ", " minutes",
		", locked to thread", ", synctest bubble ", "]", " {", ": ", ", ", "}", ":\n",
	},
	"printArgs":                      {"?", ", ", "{", "}", "...", "_"},
	"printFuncName":                  {"panic"},
	"printcreatedby1":                {"created by ", " in goroutine ", "\n", "\t", ":", " +", "\n"},
	"traceback1":                     {"...", " frames elided...\n"},
	"traceback2":                     {"(", "...", ")\n", "\t", ":", " +", " fp=", " sp=", " pc=", "\n", "non-Go function at pc=", "\n"},
	"printAncestorTraceback":         {"[originating from goroutine ", "]:\n", "...additional frames elided...\n"},
	"printAncestorTracebackFuncInfo": {"(...)\n", "\t", ":", " +", "\n"},
	"tracebacksomeothers":            {"\n", "\n", "\tgoroutine running on other thread; stack unavailable\n"},
	"printCgoTraceback":              {"non-Go function at pc=", "\n"},
	"printOneCgoTraceback":           {"non-Go function", "\t", ":", " ", "pc=", "\n"},
}

// printsOfBrokenStacks are the functions that print only about a damaged stack, with which the process ends.
var printsOfBrokenStacks = []string{"initAt", "resolveInternal", "next", "finishInternal", "tracebackHexdump"}

// TestEveryPartOfATraceIsKnown fails if a release of Go changes what its stack traces consist of. Teach ParseHeader,
// AllStacks and Frames the new format before you add it to the list.
func TestEveryPartOfATraceIsKnown(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(sourceOfGo(t), "runtime/traceback.go"), nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, decl := range file.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || slices.Contains(printsOfBrokenStacks, fn.Name.Name) {
			continue
		}
		texts := printedBy(t, fn)
		if want := parsedPrints[fn.Name.Name]; !slices.Equal(texts, want) {
			t.Errorf("runtime.%s prints\n%q, and the parser knows\n%q", fn.Name.Name, texts, want)
		}
		found += min(len(texts), 1)
	}
	if found != len(parsedPrints) {
		t.Errorf("%d functions print a trace, and the parser knows %d", found, len(parsedPrints))
	}
}

// printedBy returns the string literals that a function passes to print and println.
func printedBy(t *testing.T, fn *ast.FuncDecl) (texts []string) {
	for n := range ast.Preorder(fn) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		if id, ok := call.Fun.(*ast.Ident); !ok || id.Name != "print" && id.Name != "println" {
			continue
		}
		for _, arg := range call.Args {
			if lit, ok := arg.(*ast.BasicLit); ok && lit.Kind == token.STRING {
				text, err := strconv.Unquote(lit.Value)
				if err != nil {
					t.Fatal(err)
				}
				texts = append(texts, text)
			}
		}
	}
	return texts
}

// TestEveryStandardPackageIsKnown fails if the frames of a new package would count as the user's.
func TestEveryStandardPackageIsKnown(t *testing.T) {
	entries, err := os.ReadDir(sourceOfGo(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		isPackage := e.IsDir() && !slices.Contains([]string{"builtin", "cmd", "testdata"}, e.Name())
		if isPackage && !(Frame{Func: e.Name() + ".F"}).Standard() {
			t.Errorf("%s is missing in roots", e.Name())
		}
	}
}
