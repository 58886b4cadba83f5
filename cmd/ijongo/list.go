package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	ijon "github.com/ijongo/ijongo/runtime"
)

// A listing is what ijongo list prints, as tables or as JSON.
type listing struct {
	Module     string
	Directives []listedDirective
	Groups     []listedGroup
	Packages   []listedPackage
	Skipped    []rewrite.Skipped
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
	fs := flag.NewFlagSet("list", flag.ContinueOnError)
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
		err = l.table(stdout)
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

// table prints up to four tables; empty ones are left out.
func (l *listing) table(w io.Writer) error {
	var b strings.Builder
	rows := [][]string{}
	for _, d := range l.Directives {
		status := string(d.Status)
		if d.Reason != "" {
			status += ": " + d.Reason
		}
		rows = append(rows, []string{d.Pos, d.Verb, cmp.Or(d.Name, "-"), cmp.Or(d.Expr, "-"), d.From, status})
	}
	columns(&b, []string{"POSITION", "VERB", "NAME", "EXPRESSION", "FROM", "STATUS"}, rows)
	rows = nil
	for _, g := range l.Groups {
		for _, item := range g.Items {
			rows = append(rows, []string{g.Name, string(item.Kind), item.Name, fmt.Sprint(item.Bins), cmp.Or(item.LeftOut, "-"), g.Package})
		}
	}
	columns(&b, []string{"GROUP", "KIND", "NAME", "BINS", "LEFT OUT", "PACKAGE"}, rows)
	rows = nil
	for _, p := range l.Packages {
		rows = append(rows, []string{p.Path, fmt.Sprint(p.Counters)})
	}
	columns(&b, []string{"PACKAGE", "COUNTERS"}, rows)
	rows = nil
	for _, s := range l.Skipped {
		rows = append(rows, []string{skippedPart(s), s.Reason})
	}
	columns(&b, []string{"SKIPPED", "REASON"}, rows)
	_, err := io.WriteString(w, b.String())
	return err
}

// skippedPart names a file or a part of one.
func skippedPart(s rewrite.Skipped) string {
	if s.Pos == "" {
		return s.File
	}
	return strings.TrimSpace(s.Pos + " " + s.Func)
}

// columns prints a table, after an empty line unless it is the first.
func columns(b *strings.Builder, head []string, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	if b.Len() > 0 {
		b.WriteByte('\n')
	}
	t := tabwriter.NewWriter(b, 0, 0, 2, ' ', tabwriter.StripEscape)
	for _, row := range append([][]string{head}, rows...) {
		for i, cell := range row {
			row[i] = "\xff" + strings.ReplaceAll(cell, "\xff", "\uFFFD") + "\xff" // an expression may hold a tab
		}
		fmt.Fprintln(t, strings.Join(row, "\t"))
	}
	t.Flush() // a strings.Builder takes all
}
