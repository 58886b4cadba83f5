package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/wholefile"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/suggest"
)

func runSuggest(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	var c rewrite.Config
	fs := flag.NewFlagSet("suggest", flag.ContinueOnError)
	n := fs.Int("n", 10, "propose the best `N`")
	out := fs.String("o", "", "write a sidecar, `FILE.ijon`")
	write := fs.Bool("w", false, "write them into the source, as comments")
	if err := parsePackages(fs, &c, args); err != nil {
		return err
	}
	switch {
	case *n < 1:
		return fmt.Errorf("ijongo suggest: -n %d (at least 1)", *n)
	case *out != "" && *write:
		return errors.New("ijongo suggest: -o and -w (choose one)")
	case *out != "" && !strings.HasSuffix(*out, ".ijon"):
		return fmt.Errorf("ijongo suggest: -o %s (the name of a sidecar ends in .ijon)", *out)
	}
	list, err := suggest.Find(ctx, ".", c.Patterns, *n)
	if err != nil {
		return err
	}
	if len(list) == 0 {
		return errors.New("ijongo suggest: no field there that changes and decides a branch (name the package with the state of your system)")
	}
	switch {
	case *write:
		return writeSuggestions(list, stdout)
	case *out != "":
		if _, err := os.Stat(*out); err == nil {
			return fmt.Errorf("ijongo suggest: -o %s: the file is there already (choose another name)", *out)
		}
		return wholefile.Write(*out, []byte(suggest.Sidecar(list)), 0o644)
	}
	_, err = io.WriteString(verbatim(stdout), suggest.Sidecar(list))
	return err
}

func writeSuggestions(list []suggest.Suggestion, stdout io.Writer) error {
	for _, s := range list {
		if s.Module != "" {
			return fmt.Errorf("ijongo suggest: -w: %s belongs to %s (write -o FILE.ijon)", s.Package, s.Module)
		}
	}
	written, err := suggest.Write(list)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(written)) {
		fmt.Fprintf(stdout, "%s: %s\n", near(name), plural.Of(written[name], "suggestion"))
	}
	return nil
}
