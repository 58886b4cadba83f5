// Apicheck fails if a program that builds with a release may not build any more.
//
// Usage:
//
//	go run ./internal/cmd/apicheck [-C DIR] -against FILE PACKAGES
//	go run ./internal/cmd/apicheck [-C DIR] PACKAGES >FILE
//
// The second form records the API of the importable packages. The first compares them
// with such a record, by the rules of [golang.org/x/exp/apidiff], and prints the
// incompatible changes. It needs neither the history of the repository nor a network.
//
// The apidiff command compares one package at a time, so it takes a type that has moved
// and left an alias behind for another type, and does not look into internal packages
// whose types are exposed. A record therefore declares the API of all packages as one Go
// package, in which Config of rewrite/module is Rewrite_module__Config. A move is a
// renaming there, which apidiff follows. The move of a type that a struct embeds is still
// reported, as it renames the field in the record.
package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"log"
	"os"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("apicheck: ")
	dir := flag.String("C", ".", "load the packages in `DIR`")
	against := flag.String("against", "", "compare with the record in `FILE` instead of printing one")
	flag.Parse()
	if flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := run(*dir, *against, flag.Args()); err != nil {
		log.Fatal(err)
	}
}

// newABI is no break: that constant exists to change.
const newABI = "simulator/abi.Version: value changed "

// executorTypes matches the changes of the types that the parameter of fuzz.HookExecutor exposes. No program can
// implement that interface, because its methods have internal parameters. So they are no break, unless
// another declaration exposes them too.
// Earlier records have the package outside the folder common.
var executorTypes = regexp.MustCompile(`runtime/internal/(common/)?run\.`)

// isOfExecutor reports whether a text begins with one of those types.
func isOfExecutor(text string) bool {
	at := executorTypes.FindStringIndex(text)
	return at != nil && at[0] == 0
}

var declaration = regexp.MustCompile(`(?m)^(?:const|var|func|type) .*(?:\n[\t}].*)*`)

// exposesExecutor reports whether a record has the types of an executor in another place than that parameter.
func exposesExecutor(record []byte) bool {
	for _, d := range declaration.FindAllString(string(record), -1) {
		isOwn := isOfExecutor(unflatten(strings.TrimPrefix(d, "type "))) || strings.HasPrefix(d, "func Runtime_fuzz__HookExecutor(")
		if !isOwn && executorTypes.MatchString(unflatten(d)) {
			return true
		}
	}
	return false
}

func run(dir, against string, patterns []string) error {
	pkgs, err := load(dir, patterns)
	if err != nil {
		return err
	}
	current, err := record(pkgs)
	if err != nil {
		return err
	}
	if against == "" {
		_, err := os.Stdout.Write(current)
		return err
	}
	released, err := os.ReadFile(against)
	if err != nil {
		return err
	}
	before, err := typeCheck(dir, against, released)
	if err != nil {
		return err
	}
	after, err := typeCheck(dir, "current API", current)
	if err != nil {
		return err
	}
	var broken strings.Builder
	exposed := exposesExecutor(released)
	for _, c := range apidiff.Changes(before, after).Changes {
		change := unflatten(c.Message)
		harmless := strings.HasPrefix(change, newABI) || isOfExecutor(change) && !exposed
		if !c.Compatible && !harmless {
			fmt.Fprintf(&broken, "\n\t%s", change)
		}
	}
	if broken.Len() > 0 {
		return fmt.Errorf("incompatible with %s (keep the old declaration, and deprecate it):%s", against, &broken)
	}
	return nil
}

// load returns the types of packages on Linux, where all of them exist.
func load(dir string, patterns []string) ([]*types.Package, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	loaded, err := packages.Load(&packages.Config{
		Mode: packages.NeedName | packages.NeedTypes,
		Dir:  dir,
		Env:  append(os.Environ(), "GOOS=linux", "GOARCH=amd64"),
	}, patterns...)
	var pkgs []*types.Package
	for _, p := range loaded {
		for _, e := range p.Errors {
			err = errors.Join(err, e)
		}
		pkgs = append(pkgs, p.Types)
	}
	return pkgs, err
}

// typeCheck returns the package that a record declares.
func typeCheck(dir, name string, text []byte) (*types.Package, error) {
	if !bytes.HasSuffix(text, []byte(trailer)) {
		return nil, fmt.Errorf("%s: truncated, or not a record of an API", name)
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var paths []string
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
		paths = append(paths, path)
	}
	imports, err := load(dir, paths)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: importer(imports), IgnoreFuncBodies: true}
	return config.Check("api", fset, []*ast.File{file}, nil)
}

// An importer imports packages that are loaded.
type importer []*types.Package

func (pkgs importer) Import(path string) (*types.Package, error) {
	for _, p := range pkgs {
		if p.Path() == path {
			return p, nil
		}
	}
	return nil, fmt.Errorf("package %s is not loaded", path)
}
