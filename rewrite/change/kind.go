package change

import (
	"go/token"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change/mirror"
)

// A Kind says in a few words what has changed in a file that has no block.
type Kind string

// The kinds.
const (
	NotRead  Kind = "not read by the build"
	Modules  Kind = "selects dependencies, whose code is compared"
	Removed  Kind = "removed"
	Tests    Kind = "tests"
	Unlinked Kind = "no harness links it"
	Comments Kind = "only comments or layout"
	Renames  Kind = "only renames"
	Embedded Kind = "embedded, and judged by the block of its variable"
	Rest     Kind = "a harness, new declarations, or code that was moved or removed"
)

// Describe returns the kind of a file in which the builds have found no block. It only puts their result into words.
// IsRead says that one of them reads the file.
func (s *Set) Describe(name string, isRead bool) Kind {
	v := s.files[name]
	switch {
	case !fspath.Exists(name):
		return Removed
	case mirror.IsHarness(name):
		return Tests
	case !isRead && filepath.Ext(name) == ".go":
		return Unlinked
	case !isRead && (selectsModules(s.Base.Changed[name]) || filepath.Base(name) == "go.sum"):
		return Modules
	case !isRead:
		return NotRead
	case !golist.IsSource(name):
		return Embedded
	case v.old == nil || v.now == nil:
		return Rest
	}
	was, is := v.old.words(v.old.file.FileStart, v.old.file.FileEnd, nil), v.now.words(v.now.file.FileStart, v.now.file.FileEnd, nil)
	isAlike := func(a, b string) bool { return a == b || token.IsIdentifier(a) && token.IsIdentifier(b) }
	switch {
	case slices.Equal(was, is):
		return Comments
	case slices.EqualFunc(was, is, isAlike):
		return Renames
	}
	return Rest
}
