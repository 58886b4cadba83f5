package main

import (
	"cmp"
	"context"
	"io"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/manifest"
	ijon "github.com/ijongo/ijongo/runtime"
)

// A listing is what ijongo list prints, as tables or as JSON.
type listing struct {
	Module     string
	Directives []listedDirective
	Groups     []listedGroup
	Packages   []listedPackage
	Skipped    []manifest.Skipped
	Faults     []string // those that belong to no directive
}

type listedDirective struct {
	Pos    string
	Verb   string
	Name   string
	Expr   string
	From   string
	Status rewrite.Status
	Reason string `json:",omitempty"`
}

type listedGroup struct {
	Package string
	Name    string
	Items   []covergroup.Item
}

type listedPackage struct {
	Path     string
	Counters int
}

func runList(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	c := rewrite.Config{Dir: ".", Target: ijon.Files}
	fs := newFlags("list")
	selectionFlags(fs, &c)
	fs.BoolVar(&c.Strict, "strict", false, "treat warnings as errors")
	asJSON := fs.Bool("json", false, "print a JSON object")
	var all allErrors
	all.flag(fs)
	if err := parseOneModule(ctx, fs, &c, args, stderr); err != nil {
		return err
	}
	p, err := target.NewPlan(ctx, c)
	if err != nil {
		return all.wrap(err)
	}
	l, faults := makeListing(p)
	if *asJSON {
		err = printJSON(stdout, l)
	} else {
		err = write(stdout, doc.Text(l.tables))
		all.print(stderr, faults)
	}
	if err == nil && p.Err() != nil { // the plan cannot be written, and the reasons have been printed
		return &exitError{Code: 2}
	}
	return err
}

func makeListing(p *rewrite.Plan) (*listing, annot.Errors) {
	directives, faults := p.Directives()
	l := &listing{Module: p.Module, Directives: []listedDirective{}, Groups: []listedGroup{}, Packages: []listedPackage{}, Skipped: p.Skipped, Faults: []string{}}
	for _, d := range directives {
		l.Directives = append(l.Directives, listedDirective{shortPaths(d.Pos.String()), d.Verb, d.Name, d.Expr, d.From, d.Status, shortPaths(d.Reason)})
	}
	for _, g := range p.Groups {
		l.Groups = append(l.Groups, listedGroup{g.Package, g.Name, g.Items})
	}
	counters := map[string]int{}
	for _, c := range p.Counters {
		counters[c.Package]++
	}
	for _, path := range p.Packages {
		l.Packages = append(l.Packages, listedPackage{path, counters[path]})
	}
	for _, e := range faults {
		l.Faults = append(l.Faults, shortPaths(e.Error()))
	}
	return l, faults
}

func (l *listing) tables(d *doc.Document) {
	d.Table("POSITION\tVERB\tNAME\tEXPRESSION\tFROM\tSTATUS")
	for _, a := range l.Directives {
		status := string(a.Status)
		if a.Reason != "" {
			status += ": " + a.Reason
		}
		d.Row("%s\t%s\t%s\t%s\t%s\t%s", a.Pos, a.Verb, cmp.Or(a.Name, "-"), doc.Verbatim(cmp.Or(a.Expr, "-")), a.From, doc.Verbatim(status))
	}
	d.Table("GROUP\tKIND\tNAME\tBINS\tLEFT OUT\tPACKAGE")
	for _, g := range l.Groups {
		for _, item := range g.Items {
			d.Row("%s\t%s\t%s\t%v\t%s\t%s", g.Name, item.Kind, item.Name, item.Bins, cmp.Or(item.LeftOut, "-"), g.Package)
		}
	}
	d.Table("PACKAGE\tCOUNTERS")
	for _, p := range l.Packages {
		d.Row("%s\t%d", p.Path, p.Counters)
	}
	d.Table("SKIPPED\tREASON")
	for _, s := range l.Skipped {
		d.Row("%s\t%s", skippedPart(s), s.Reason)
	}
}

// skippedPart names a file or a part of one.
func skippedPart(s manifest.Skipped) string {
	if s.Pos == "" {
		return s.File
	}
	return strings.TrimSpace(s.Pos + " " + s.Func)
}
