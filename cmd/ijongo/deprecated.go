package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/ucis"
)

// deprecated is the usage of a flag that works but is not advertised.
// docs/reference/compatibility.md lists them.
const deprecated = ""

// deprecatedFlags defines the experiments that were flags of their own.
func (x experiments) deprecatedFlags(fs *flag.FlagSet) {
	set := func(name string) func(string) error {
		return func(value string) error { return x.FlagSet.Set(name, value) }
	}
	for _, name := range []string{"events", "feedback", "length"} {
		fs.Func(name, deprecated, set(name))
	}
	fs.BoolFunc("snapshots", deprecated, set("snapshots"))
}

// runImport converts UCIS or JSON to a profile.
func runImport(_ context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cover import")
	out := fs.String("o", "", "write the profile to `FILE`; - is standard output")
	ucisFile := fs.String("ucis", "", "read UCIS 1.0 XML from `FILE`")
	jsonFile := fs.String("json", "", "read JSON from `FILE`")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	switch {
	case *out == "":
		return errors.New("ijongo cover import: no output file (write -o FILE)")
	case fs.NArg() > 0:
		return fmt.Errorf("ijongo cover import: unexpected %s (write -ucis FILE or -json FILE)", fs.Arg(0))
	case (*ucisFile == "") == (*jsonFile == ""):
		return errors.New("ijongo cover import: no format, or two (write -ucis FILE or -json FILE)")
	}
	p, err := importProfile(*ucisFile, *jsonFile, stderr)
	if err != nil {
		return err
	}
	return writeProfile(*out, p, stdout)
}

// importProfile reads the file whose name is not empty.
func importProfile(ucisFile, jsonFile string, stderr io.Writer) (*cover.Profile, error) {
	if ucisFile == "" {
		return cover.Read(jsonFile)
	}
	text, err := os.ReadFile(ucisFile)
	if err != nil {
		return nil, err
	}
	p, notes, err := ucis.Read(ucisFile, text)
	printNotes(stderr, notes)
	return p, err
}
