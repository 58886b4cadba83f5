package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/ijongo/ijongo/cmd/ijongo/screen"
	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/target/bundle"
)

// unescaped returns the writer below a command's stdout or stderr, which
// escape control characters and workflow commands. It is for the full-screen
// view, for go test and for ijongo's own annotations.
func unescaped(w io.Writer) io.Writer {
	if q, ok := w.(*quote.Writer); ok {
		return q.Unwrap()
	}
	return w
}

// verbatim returns the writer for output that another program reads, such as
// source or a diff. It is byte for byte unless it goes to a terminal.
func verbatim(w io.Writer) io.Writer {
	if isTerminal(w) {
		return w
	}
	return unescaped(w)
}

func isTerminal(w io.Writer) bool {
	f, ok := unescaped(w).(*os.File)
	return ok && screen.IsTerminal(f)
}

// A printer is the standard output of a command that has the flag -json.
type printer struct {
	io.Writer
	json bool
}

func (o *printer) flag(fs *flag.FlagSet) {
	fs.BoolVar(&o.json, "json", false, "print JSON on standard output, one object per line")
}

// print prints a result: as a text, or as a line of JSON with a record of some kind.
func (o printer) print(kind string, record any, text string) error {
	if o.json {
		return format.JSON{W: o.Writer}.Line(kind, record)
	}
	_, err := io.WriteString(o.Writer, text)
	return err
}

// logTo prints a message. Line breaks in its arguments are indented, so that what follows them
// does not pass for another message.
func logTo(w io.Writer, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if !strings.Contains(format, "\n") {
		text = strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n    ")
	}
	fmt.Fprintf(w, "ijongo: %s\n", text)
}

// logger returns logTo for w.
func logger(w io.Writer) func(format string, args ...any) {
	return func(format string, args ...any) { logTo(w, format, args...) }
}

// selfCommand returns the shell command that runs this program with args.
func selfCommand(args ...string) string { return self() + " " + quote.Shell(args...) }

// pathArg is like near, but the result cannot be taken for a flag.
func pathArg(path string) string {
	if path = near(path); strings.HasPrefix(path, "-") {
		return "." + string(filepath.Separator) + path
	}
	return path
}

// near is the path as it is printed.
func near(path string) string { return quote.ShortPath(path) }

// self is the command with which the user has called this program.
func self() string {
	if b, _ := ownBundle(); b != nil {
		return quote.Shell(quote.LocalPath(near(filepath.Join(b.Dir, bundle.Command))))
	}
	path, err := os.Executable()
	info, ok := debug.ReadBuildInfo()
	if err != nil || !ok || !strings.Contains(filepath.ToSlash(path), "/go-build") {
		return "ijongo"
	}
	if _, err := os.Stat("cmd/ijongo"); err == nil {
		return "go run ./cmd/ijongo"
	}
	return "go run " + info.Path
}
