package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
)

// defaultTurn is how long each of several fuzz functions runs at a time if
// the search has no limit.
const defaultTurn = 30 * time.Second

// A fuzzed is one of several fuzz functions, and what its searches have found.
// It is an element of the JSON summary.
type fuzzed struct {
	Package, Target string
	Runs            uint64
	Elapsed         time.Duration
	Failures        []string `json:",omitempty"` // keys
	Error           string   `json:",omitempty"` // why the search could not run or go on

	dir     string       // of the package
	comment bytes.Buffer // with -markdown: what follows the summary
}

// several reports whether args may name more than one package.
func several(args []string) bool {
	return len(args) > 1 || len(args) == 1 && (strings.Contains(args[0], "...") || args[0] == "work" || args[0] == "all")
}

// functions lists the fuzz functions that the patterns and -run select.
func (f *fuzzFlags) functions(ctx context.Context) (list []*fuzzed, err error) {
	run, err := regexp.Compile(f.run)
	if err != nil {
		return nil, fmt.Errorf("-run %s: %w", f.run, err)
	}
	defer keepEnvironment(&err)()
	if err := useTags(f.tags); err != nil {
		return nil, err
	}
	packages, err := ownPackages(ctx, f.patterns)
	if err != nil {
		return nil, err
	}
	for _, p := range packages {
		for _, name := range p.Targets {
			if run.MatchString(name) {
				list = append(list, &fuzzed{Package: p.ImportPath, Target: name, dir: p.Dir})
			}
		}
	}
	switch patterns := strings.Join(f.patterns, " "); {
	case len(list) > 0:
		return list, nil
	case f.run != "":
		return nil, fmt.Errorf("%s: no fuzz function matches -run %s (go test -list Fuzz lists them)", patterns, f.run)
	default:
		return nil, fmt.Errorf("%s: no fuzz function in %s (write func FuzzName(f *testing.F) in a _test.go file)", patterns, plural.Of(len(packages), "package"))
	}
}

// only returns the flags for one function.
func (f fuzzFlags) only(fn *fuzzed) *fuzzFlags {
	f.pkg, f.run = fn.dir, "^"+fn.Target+"$"
	return &f
}

// searchAll fuzzes every selected function in turn, and prints one summary.
// Without a limit it goes round until one fails.
func (f *fuzzFlags) searchAll(ctx context.Context, stdout, stderr io.Writer) error {
	all, err := f.functions(ctx)
	if err != nil {
		return err
	}
	if len(all) == 1 {
		_, err := f.only(all[0]).search(ctx, stdout, stderr)
		return err
	}
	if f.shard.bucket != nil {
		return fmt.Errorf("ijongo fuzz: %d fuzz functions, and a store holds one (choose it with -run, and give each a URL)", len(all))
	}
	f.inTurn = true
	endless := f.time == 0 && f.execs == 0 && f.events == 0
	interrupted := false
	for left := slices.Clone(all); len(left) > 0; f.seed++ {
		if endless {
			f.time = defaultTurn * time.Duration(len(left))
		}
		interrupted = f.round(ctx, left, stdout, stderr)
		left = slices.DeleteFunc(left, func(fn *fuzzed) bool { return fn.Error != "" })
		if interrupted || !endless || !f.keepGoing && slices.ContainsFunc(all, (*fuzzed).failed) {
			break
		}
	}
	return f.summarize(all, interrupted, stdout)
}

func (fn *fuzzed) failed() bool { return len(fn.Failures) > 0 }

// A budget is what is left of -time. What a function leaves of its share goes
// to those after it; what it takes beyond that, to shrink a failure, is free.
type budget time.Duration

// share returns the time of the first of n functions. It is never 0, which is no limit.
func (b budget) share(n int) time.Duration { return max(time.Duration(b)/time.Duration(n), 1) }

func (b *budget) spend(share, elapsed time.Duration) { *b -= budget(min(share, elapsed)) }

// round gives each function one turn, and reports whether it was interrupted.
func (f *fuzzFlags) round(ctx context.Context, list []*fuzzed, stdout, stderr io.Writer) (interrupted bool) {
	left := budget(f.time)
	for i, fn := range list {
		one := f.only(fn)
		if f.dir != "" {
			one.dir = filepath.Join(f.dir, filepath.FromSlash(fn.Package), fn.Target)
		}
		if f.time > 0 {
			one.time = left.share(len(list) - i)
		}
		fmt.Fprintf(stderr, "ijongo: %d of %d: %s of %s\n", i+1, len(list), fn.Target, fn.Package)
		r, err := fn.turn(ctx, one, stdout, stderr)
		if err != nil && ctx.Err() == nil {
			fn.Error = shortPaths(message(err))
			fmt.Fprintln(stderr, fn.Error)
		}
		if ctx.Err() != nil || r != nil && r.Interrupted {
			return true
		}
		if r != nil {
			left.spend(one.time, r.Elapsed)
		}
	}
	return false
}

// turn runs one search and adds up its result, which is nil if it did not begin.
func (fn *fuzzed) turn(ctx context.Context, f *fuzzFlags, stdout, stderr io.Writer) (r *campaign.Result, err error) {
	defer keepEnvironment(&err)()
	if f.markdown {
		fn.comment.Reset()
		stdout = &fn.comment
	}
	if r, err = f.search(ctx, stdout, stderr); errors.Is(err, errFound) {
		err = nil
	}
	if r == nil {
		return nil, err
	}
	fn.Runs += r.Runs
	fn.Elapsed += r.Elapsed
	for _, found := range r.Found {
		if !slices.Contains(fn.Failures, found.Key) {
			fn.Failures = append(fn.Failures, found.Key)
		}
	}
	return r, err
}

// keepEnvironment returns a function that restores the environment, in which
// a build leaves its settings for the go command. It adds its errors to *err.
func keepEnvironment(err *error) (restore func()) {
	saved := os.Environ()
	return func() {
		os.Clearenv()
		for _, assignment := range saved {
			if name, value, ok := strings.Cut(assignment, "="); ok && name != "" {
				if failed := os.Setenv(name, value); failed != nil {
					*err = errors.Join(*err, failed)
				}
			}
		}
	}
}
