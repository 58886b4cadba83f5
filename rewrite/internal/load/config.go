package load

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Config says what to instrument and where the copy goes.
type Config struct {
	Dir      string   // where patterns are resolved; empty is the current folder
	Patterns []string // packages to instrument, of the main module or of dependencies
	Modules  []string // dependencies to instrument as far as Patterns import them, by module path
	Sidecars []string // annotation files; the modules they name are instrumented
	Out      string   // the copy; replaced as a whole

	// ForUser says that users work in Out. The files that they have added to an earlier copy stay, and it is an error
	// if they have changed one of the others.
	ForUser bool

	// Hook turns f.Fuzz in the test files of Patterns, and in the packages
	// of the main module, into a call of the embedded engine. The packages
	// of the main module that Patterns and their tests import are
	// instrumented as well.
	Hook bool

	// Programs are the main packages that the clusters of the tests run. What they
	// import counts as imported. One is instrumented if anything in it is.
	Programs []string

	// Harness says that only Programs and the tests of the first pattern will be
	// built. A sidecar or aim for a package outside of those is then an error.
	Harness bool

	// Tests lets the tests in the test files of Patterns report to the runtime
	// that they start, so that coverage is attributed to them.
	Tests bool

	// TestImports lets Sidecars annotate what they can with Hook: packages
	// that the tests of Patterns import.
	TestImports bool

	// Counts gives the copy edge counters of 32 bits, that do not wrap in
	// practice. An engine cannot search with them.
	Counts bool

	// Before tells what the files were before a change, if a search is to be aimed at that.
	Before *change.Set

	Aims []string // functions to aim a search at, as a stack trace names them

	// Sites gives a cluster the places at which its goroutines can be delayed; see package site. It
	// takes Hook. They are in all instrumented packages and the test files of Patterns, in the module
	// of each Program, and in the packages with a go statement that the harness imports.
	Sites bool

	// Places are states of kind Func that get sites in any case. One that the program does not have
	// is a *scenario.Error.
	Places []scenario.State

	// Lenient leaves out the Places and Aims that the program does not have. A scenario that has failed before has
	// no typo in them, and is judged by what has become of them.
	Lenient bool

	// Nodes says that the harness uses package nodes, whose scenarios name the places of Before and Aims.
	Nodes bool

	// Awaited are the states that scenarios of nodes wait for. The program gets such a state if an earlier build
	// may have made it, from a changed place or in [Plan.WithGuesses].
	Awaited []string

	// Mutants puts faults into the servers' code, each behind a switch; see package mutant. With Before they
	// are only in what has changed, and nothing aims the search at that.
	Mutants bool

	Dictionaries []string // files with words for the dictionary, in AFL's format

	Skip       []string // packages and files to leave out: import path patterns, and names or globs that end in .go
	Generated  bool     // count in generated files too
	TestFiles  bool     // count in the test files of Patterns too
	NoCounters bool     // annotations only
	Operands   bool     // count the right sides of && and || too

	Strict   bool  // warnings are errors
	Trimpath bool  // no absolute path in the copy
	Portable bool  // with -trimpath, a binary has nothing of this host: positions begin with wire.SourceRoot
	Share    bool  // the runtime is in Go's build cache: built once for all such copies, which do not build without it
	Overlay  bool  // with Share, so are the modules of the module cache, and the copy needs [module.OverlayFlags]
	Target   fs.FS // sources of the runtime module: ijon.Files

	// Hide keeps the race detector of a simulated cluster from seeing annotations.
	Hide bool

	Compiler typecheck.Compiler // of the dependencies, for their types

	Logf func(format string, args ...any) // progress; may be nil

	// Loaded, if set, has packages of Dir. If the plan needs no others, they are not checked again.
	Loaded *typecheck.Loaded

	Cache Cache // only for a plan that is written

	planning
}

// planning is what the plans of one configuration hand on to each other.
type planning struct {
	Expanded string // the base name of the file that Expand has been given

	// GuessedIn has the packages that take suggestions without being instrumented. That would give them
	// further sites, and so change the runs of stored scenarios.
	GuessedIn []string

	LookedBeyond   bool            // a plan has read files that the patterns do not import
	HasSuggestions bool            // a plan has had them among its sidecars
	Coupled        map[string]bool // by ID; see [Code.Couple]

	Checked *checked // or nil
	Stale   staleHints
}

// KnowsBinaries reports whether only a harness and its Programs are built from the copy. Then no other
// package has to know what is in the program, and each is compiled again only if it has changed itself.
func (c *Config) KnowsBinaries() bool { return c.Harness && c.Hook }

// Complete makes the paths absolute and checks what must be there.
func (c *Config) Complete() error {
	switch {
	case len(c.Patterns) == 0:
		return errors.New("no packages named (write ./... for all of the module)")
	case c.Target == nil:
		return errors.New("no runtime sources given")
	}
	c.Aims = slices.Clone(c.Aims)
	for i, name := range c.Aims {
		path, function, ok := annot.SplitFunc(name)
		if !ok {
			return fmt.Errorf("%s is not the name of a function (write it as a stack trace does, such as example.com/kv.(*Store).Apply)", name)
		}
		if path == "main" && len(c.Programs) == 1 { // as a stack trace calls it
			path = c.Programs[0]
			c.Aims[i] = Qualified(path, function)
		}
		c.Patterns = append(slices.Clip(c.Patterns), path)
	}
	if c.Logf == nil {
		c.Logf = func(string, ...any) {}
	}
	var err error
	if c.Dir, err = filepath.Abs(c.Dir); err != nil {
		return err
	}
	for i, name := range c.Sidecars {
		if c.Sidecars[i], err = filepath.Abs(name); err != nil {
			return err
		}
	}
	if c.Out != "" {
		if c.Out, err = filepath.Abs(c.Out); err != nil {
			return err
		}
		return module.CheckOut(c.Out)
	}
	return nil
}
