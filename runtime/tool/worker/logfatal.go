//go:build go1.27

package worker

import (
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
)

// traceLogFatal makes log.Fatal print its stack. Without one, the campaign sees only an exit status, which
// is the same for every caller.
func traceLogFatal() {
	if out := log.Writer(); out != io.Discard { // package log formats nothing for io.Discard, which saves much time
		log.SetOutput(fatalTracer{out})
	}
}

type fatalTracer struct{ out io.Writer }

func (t fatalTracer) Write(line []byte) (int, error) {
	n, err := t.out.Write(line)
	if inLogFatal() {
		fmt.Fprintf(os.Stderr, "\n%s", debug.Stack())
	}
	return n, err
}

// inLogFatal reports whether a function like log.Fatal has called Write.
func inLogFatal() bool {
	var callers [4]uintptr
	for _, pc := range callers[:runtime.Callers(3, callers[:])] {
		name := runtime.FuncForPC(pc - 1).Name()
		if strings.HasPrefix(name, "log.Fatal") || strings.HasPrefix(name, "log.(*Logger).Fatal") {
			return true
		}
	}
	return false
}
