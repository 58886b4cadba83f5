package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/cmd/internal/report/page"
	"github.com/ijongo/ijongo/internal/base/owned"
)

// An explainFile is a form of an explanation other than its text.
type explainFile struct {
	flag, usage string
	write       func(io.Writer, *explain.Report) error
	kind        owned.Kind
	prose       bool   // people read it as it is, so on standard output it is escaped like any text
	charts      bool   // it shows the chances of the failure
	path        string // where to; empty is not at all
}

type explainFiles []*explainFile

func explainFileFlags(fs *flag.FlagSet) explainFiles {
	files := explainFiles{
		{flag: "html", usage: "write a web page with a chart and the whole timeline", kind: owned.Page, charts: true, write: page.Write},
		{flag: "markdown", usage: "write a bug report", kind: owned.Editable, prose: true, write: func(w io.Writer, r *explain.Report) error { return write(w, explanation.BugReport(r)) }},
	}
	for _, f := range files {
		fs.StringVar(&f.path, f.flag, "", f.usage+" to `FILE`; - is standard output")
	}
	return files
}

// wanted returns the files that are asked for, or an error if one could not be written.
func (files explainFiles) wanted(input string) (explainFiles, error) {
	files = slices.DeleteFunc(files, func(f *explainFile) bool { return f.path == "" })
	for i, f := range files {
		var err error
		switch {
		case i > 0 && sameFile(f.path, files[0].path):
			err = fmt.Errorf("-%s is written there too (name another file)", files[0].flag)
		case f.path == "-":
		case sameFile(f.path, input):
			err = errors.New("that is the input (name another file)")
		default:
			err = owned.Check(f.path, f.kind)
		}
		if err != nil {
			return nil, fmt.Errorf("ijongo explain: -%s %s: %w", f.flag, f.path, err)
		}
	}
	return files, nil
}

// sameFile reports whether two names are those of one file, which need not exist.
func sameFile(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return os.SameFile(x, y)
	}
	return a != filepath.Dir(a) && filepath.Base(a) == filepath.Base(b) && sameFile(filepath.Dir(a), filepath.Dir(b))
}

// needStudy reports whether one of the files shows what only a long explanation measures.
func (files explainFiles) needStudy() bool {
	return slices.ContainsFunc(files, func(f *explainFile) bool { return f.charts })
}

// takeStdout reports whether one of the files is standard output, which then has no room for the text.
func (files explainFiles) takeStdout() bool {
	return slices.ContainsFunc(files, func(f *explainFile) bool { return f.path == "-" })
}

func (files explainFiles) write(r *explain.Report, stdout io.Writer) error {
	for _, f := range files {
		var text bytes.Buffer
		if err := f.write(&text, r); err != nil {
			return err
		}
		if err := f.save(text.Bytes(), stdout); err != nil {
			return err
		}
	}
	return nil
}

func (f *explainFile) save(data []byte, stdout io.Writer) error {
	if f.prose && f.path == "-" {
		return write(stdout, string(data))
	}
	return writeOutput(f.path, f.kind, data, stdout)
}
