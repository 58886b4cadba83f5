package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/ijongo/ijongo/cmd/ijongo/screen"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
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
	return write(o.Writer, text)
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

// These name files and commands in messages, as reports do.
var (
	near        = quote.ShortPath
	pathArg     = report.PathArg
	selfCommand = report.Command
)

func write(w io.Writer, text string) error {
	_, err := io.WriteString(w, text)
	return err
}

// exitBy returns the error of a command that has printed a verdict and its reasons. It is nil for a pass.
func exitBy(v verdict.Verdict) error {
	switch code := v.ExitCode(); code {
	case 0:
		return nil
	case errFound.Code:
		return errFound
	default:
		return &exitError{Code: code}
	}
}

// isVerdict reports whether an error is one of exitBy, and so says nothing that has not been printed.
func isVerdict(err error) bool {
	exit, ok := errors.AsType[*exitError](err)
	return ok && exit.Msg == ""
}
