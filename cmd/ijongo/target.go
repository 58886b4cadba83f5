package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/project/deps"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/plural"
)

// ownSource returns the bundle that this command is part of, or else the checkout.
func ownSource(stderr io.Writer) target.Source {
	b, _ := bundle.Own() // after an error, dispatch runs no command
	return target.Source{Bundle: b, Logf: logger(stderr)}
}

// checkoutSource is for the commands that always read the source, also if they are part of a bundle.
func checkoutSource(stderr io.Writer) target.Source { return target.Source{Logf: logger(stderr)} }

// targetFlags are the flags that say what is built.
func targetFlags(fs *flag.FlagSet, s *target.Spec) {
	i := &s.Info
	fs.StringVar(&s.Run, "run", "", "use the harness whose name matches `REGEXP`, if there are several")
	fs.Var((*sidecarList)(&i.Annotations), "annotations", "read annotations from `FILE.ijon` instead of the package's own .ijon files; may be repeated")
	fs.StringVar(&i.Dictionary, "dict", "", "try the words in `FILE`, a dictionary of AFL++ or libFuzzer (also FILE@LEVEL, or a directory), as well as the constants of the code")
	fs.StringVar(&i.Instrument, "instrument", "", "also instrument the packages that match `PATTERNS`, separated by commas; the value none keeps annotations but adds no coverage counters")
	skipFlag(fs, (*list)(&i.Skip))
	fs.StringVar(&i.Tags, "tags", "", "build with these `TAGS`, separated by commas")
	withFlag(fs, (*list)(&i.With))
}

// withFlag is the flag -with.
func withFlag(fs *flag.FlagSet, versions *list) {
	fs.Var(versions, "with", "build with another version of a dependency, `MODULE@VERSION`; may be repeated")
}

// aimFlag is the flag -aim.
func aimFlag(fs *flag.FlagSet, functions *list) {
	fs.Var(functions, "aim", "focus on `FUNCTION` as if all of it had changed; name it as a stack trace does, such as example.com/kv.(*Store).Apply; may be repeated")
}

// takePackage takes the package from the arguments, and checks targetFlags.
func takePackage(s *target.Spec, args []string) error {
	switch patterns := s.Info.Instrument; {
	case len(args) == 0:
		return errors.New("no package (write the directory of a harness, such as ./harness, or ./... for all harnesses)")
	case len(args) > 1:
		return fmt.Errorf("%d packages (name one)", len(args))
	case patterns != build.NoCounters && slices.Contains(strings.Split(patterns, ","), build.NoCounters):
		return fmt.Errorf("-instrument %s (write none without other patterns)", patterns)
	}
	s.Package = args[0]
	return nil
}

// describeBinary reports what is instrumented, and what steers a search in place of annotations.
func describeBinary(t *target.Target, b *build.Binary, stderr io.Writer) {
	m := b.Manifest
	printWarnings(stderr, m.Warnings)
	t.Logf("%s of %s: %s, %s in %s", t.Name, t.Package.ImportPath, plural.Of(len(m.Counters), "counter"), plural.Of(m.Annotated(), "annotation"), first(m.Packages, "packages"))
	if m.Guesses == nil {
		return
	}
	if t.Package.Nodes {
		report.DescribeGuesses(t, m.Guesses)
		return
	}
	var parts []string
	if n := m.Guesses.Functions; n > 0 {
		parts = append(parts, "rarely called functions ("+plural.Of(n, "candidate")+")")
	}
	if suggested := m.Guesses.Suggested; len(suggested) > 0 {
		parts = append(parts, first(suggested, "states")+" from ijongo suggest")
	}
	t.Logf("no annotation guides the search, so it watches %s", strings.Join(parts, ", and "))
}

// adviseInstrumenting names the libraries behind a cluster's programs, if none guides the search.
func adviseInstrumenting(ctx context.Context, t *target.Target, b *build.Binary) {
	programs := t.Package.RequiredPrograms()
	if bundled, _ := bundle.Own(); bundled != nil || t.Info.Instrument != "" || len(programs) == 0 {
		return
	}
	l, err := t.Listing(ctx)
	if err != nil { // the search can do without
		t.Logf("cannot list the server's libraries: %v", err)
		return
	}
	system := deps.Of(l, programs)
	instrumented := func(path string) bool { return slices.Contains(b.Manifest.Packages, path) }
	if len(system.Wrapped) > 0 && !slices.ContainsFunc(system.Wrapped, instrumented) {
		t.Logf("the server's libraries have no counters or delays (to test them, add -instrument %s)", strings.Join(system.Wrapped, ","))
	}
}

// first lists the first few names, and says how many other things there are.
func first(names []string, things string) string {
	const n = 4
	if len(names) <= n+1 {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d other %s", strings.Join(names[:n], ", "), len(names)-n, things)
}
