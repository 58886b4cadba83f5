package main

import (
	"context"
	"io"
	"strings"

	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

// runVet checks what instrument -strict checks, and writes nothing.
func runVet(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	c := rewrite.Config{Dir: ".", Target: ijon.Files, Strict: true}
	fs := newFlags("vet")
	selectionFlags(fs, &c)
	var all allErrors
	all.flag(fs)
	if err := parsePackages(fs, &c, args); err != nil {
		return err
	}
	return all.wrap(checkoutSource(stderr).Vet(ctx, c))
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
