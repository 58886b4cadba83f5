package main

import (
	"context"
	"flag"
	"io"
	"strings"

	"golang.org/x/tools/go/analysis/unitchecker"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

// runVet checks what instrument -strict checks, and writes nothing.
func runVet(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	c := rewrite.Config{Dir: ".", Target: ijon.Files, Strict: true}
	fs := flag.NewFlagSet("vet", flag.ContinueOnError)
	selectionFlags(fs, &c)
	var all allErrors
	all.flag(fs)
	if err := parsePackages(fs, &c, args, stdout); err != nil {
		return err
	}
	return all.wrap(vet(ctx, c))
}

func vet(ctx context.Context, c rewrite.Config) error {
	s, listErr := selectPackages(ctx, c)
	var faults annot.Errors
	seen := map[annot.Error]bool{}
	for _, c := range s.builds(c) {
		p, err := rewrite.NewPlan(ctx, c)
		if err != nil {
			return err
		}
		for _, e := range p.Faults {
			if !seen[*e] {
				faults = append(faults, e)
			}
		}
		for _, e := range p.Faults {
			seen[*e] = true
		}
	}
	if len(faults) > 0 {
		return faults
	}
	return listErr
}

// builds splits c so that each harness is checked with its own sidecars, as
// fuzz builds it: two of them may declare the same group in one package.
func (s selection) builds(c rewrite.Config) (list []rewrite.Config) {
	if len(s.harnesses) < 2 || len(c.Modules)+len(c.Skip) > 0 { // those two must match in every build
		return []rewrite.Config{withSidecars(c, s.harnesses...)}
	}
	for _, h := range s.harnesses {
		c.Dir, c.Patterns = h.Dir, []string{"."}
		list = append(list, withSidecars(c, h))
	}
	c.Dir, c.Patterns = ".", nil
	for _, p := range s.others {
		c.Patterns = append(c.Patterns, p.ImportPath)
	}
	if c.Patterns != nil {
		list = append(list, c)
	}
	return list
}

// isVetTool reports whether go vet runs this program as its tool. It asks for the version
// and the flags first, and then names a file for each package.
func isVetTool(args []string) bool {
	if len(args) == 0 {
		return false
	}
	if args[0] == "-V=full" || args[0] == "-flags" {
		return true
	}
	isCommand := len(args) > 1 && !strings.HasPrefix(args[0], "-")
	return !isCommand && strings.HasSuffix(args[len(args)-1], ".cfg")
}

// vetTool is the main function for go vet. It does not return.
func vetTool() { unitchecker.Main(rewrite.Analyzer) }
