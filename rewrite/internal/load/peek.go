package load

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/annot"
)

// These functions look into files that have not been loaded, in order to decide whether to load them.
// They leave it to the go command to report a file that cannot be read or parsed.

// DirectivesIn returns the directives of a file, and the faults of the comments that are meant as directives.
func DirectivesIn(filename string) ([]*annot.Placed, annot.Errors) {
	src, err := os.ReadFile(filename)
	if err != nil || !MentionsUs(src) {
		return nil, nil
	}
	fset := token.NewFileSet()
	tree, err := parser.ParseFile(fset, filename, src, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, nil
	}
	return annot.ParseFile(fset, tree, src)
}

// hasDirective reports whether a file has a comment that is meant as a directive, even if it is misspelled.
func hasDirective(filename string) bool {
	placed, faults := DirectivesIn(filename)
	return len(placed)+len(faults) > 0
}

// hasCheck reports whether a file has a comment that is meant as a check.
func hasCheck(filename string) bool {
	placed, faults := DirectivesIn(filename)
	return slices.ContainsFunc(placed, (*annot.Placed).IsCheck) || slices.ContainsFunc(faults, func(e *annot.Error) bool { return e.Check })
}

// DeclarationsIn returns the syntax of a file, or nil.
func DeclarationsIn(filename string) *ast.File {
	tree, _ := parser.ParseFile(token.NewFileSet(), filename, nil, parser.SkipObjectResolution)
	return tree
}

// AnyMatches reports whether the contents of any of the files match text.
func AnyMatches(filenames []string, text *regexp.Regexp) bool {
	return slices.ContainsFunc(filenames, func(name string) bool {
		src, err := os.ReadFile(name)
		return err == nil && text.Match(src)
	})
}

// MentionsUs reports whether a file may have directives, or what is meant as one.
func MentionsUs(src []byte) bool { return bytes.Contains(bytes.ToLower(src), []byte("ijon")) }
