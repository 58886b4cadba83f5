package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"

	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/lines"
)

func runCoverMerge(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cover merge")
	out := fs.String("o", "", "write the sum to `FILE`; - is standard output")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if *out == "" {
		return errors.New("ijongo cover merge: no output file (write -o FILE)")
	}
	p, err := readProfiles(fs, stderr)
	if err != nil {
		return err
	}
	text, err := p.Encode()
	if err != nil {
		return err
	}
	return writeOutput(*out, owned.Coverage, text, stdout)
}

// writeOutput writes a file that the user has named, unless that would lose something; - is standard output.
func writeOutput(path string, kind owned.Kind, data []byte, stdout io.Writer) error {
	if path == "-" {
		_, err := verbatim(stdout).Write(data)
		return err
	}
	if err := owned.Check(path, kind); err != nil {
		return err
	}
	return owned.Write(path, data, 0o644)
}

// An exportFormat is a format that ijongo cover export writes.
type exportFormat struct {
	name, usage string
	write       func(w io.Writer, p *cover.Profile, paths []string) error
	onlyEdges   bool   // other tools take such a file without edges for full coverage
	path        string // where to; empty is not at all
}

// export writes a profile, which was read from paths, to a file.
func (f *exportFormat) export(file string, p *cover.Profile, paths []string, stdout io.Writer) error {
	var text bytes.Buffer
	if err := f.write(&text, p, paths); err != nil {
		return err
	}
	if f.name == "html" {
		return writeOutput(file, owned.Page, text.Bytes(), stdout)
	}
	return writeOutput(file, owned.Coverage, text.Bytes(), stdout)
}

func htmlFormat(ctx context.Context) *exportFormat {
	return &exportFormat{name: "html", usage: "write the whole report to `FILE` as one web page", write: func(w io.Writer, p *cover.Profile, paths []string) error {
		return writeHTML(ctx, w, p, paths)
	}}
}

func exportFormats(ctx context.Context) []*exportFormat {
	return []*exportFormat{
		htmlFormat(ctx),
		{name: "lcov", usage: "write the edges to `FILE` as an LCOV tracefile", onlyEdges: true, write: func(w io.Writer, p *cover.Profile, paths []string) error {
			return lines.WriteLCOV(w, p, exportedPaths(sourcesOf(ctx, p, paths)))
		}},
		{name: "cobertura", usage: "write the edges to `FILE` as Cobertura's XML", onlyEdges: true, write: func(w io.Writer, p *cover.Profile, paths []string) error {
			return lines.WriteCobertura(w, p, ".", exportedPaths(sourcesOf(ctx, p, paths)))
		}},
	}
}

func runExport(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cover export")
	formats := exportFormats(ctx)
	for _, f := range formats {
		fs.StringVar(&f.path, f.name, "", f.usage+"; - is standard output")
	}
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	formats = slices.DeleteFunc(formats, func(f *exportFormat) bool { return f.path == "" })
	if len(formats) == 0 {
		return errors.New("ijongo cover export: no format (write -html FILE, -lcov FILE or -cobertura FILE)")
	}
	p, err := readProfiles(fs, stderr)
	if err != nil {
		return err
	}
	for _, f := range formats {
		if f.onlyEdges && len(p.Edges) == 0 {
			return noEdges("ijongo cover export: -" + f.name)
		}
		if err := f.export(f.path, p, fs.Args(), stdout); err != nil {
			return err
		}
	}
	return nil
}
