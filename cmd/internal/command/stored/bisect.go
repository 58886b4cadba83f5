package stored

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/mod/semver"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// A Bisection searches the releases of a dependency for those with which an input fails.
type Bisection struct {
	File
	Options
	Module string
	Among  annot.VersionRange
	Runs   int                  // how many similar inputs, and how many random ones, a release has to pass
	ByRule bool                 // [engines.BisectRule] says how many, in place of Runs
	Judged func(*Release) error // is called with each release that has been tried

	key string // the key of a byte input's failure with the version in use
}

// A Release is a version of the dependency, and what has come of it.
type Release struct {
	Version        string
	*rules.Verdict       // nil if it has not been tried, or does not build
	Err            error // why it does not build
	Scenario       bool  // the similar inputs were other seeds
	Random         int   // random inputs that have run after the similar ones
}

// Fails reports whether the release has the failure.
func (r *Release) Fails() bool { return r.Verdict != nil && r.Result == rules.Fails }

// Run returns the releases in order. The releases from index first to index last fail. Run assumes that every
// release between two failing ones fails too. If the version in use does not fail, first and last are both
// its index.
func (b *Bisection) Run(ctx context.Context) (releases []Release, first, last int, err error) {
	releases, now, err := b.list(ctx)
	if err == nil {
		err = b.try(ctx, &releases[now])
	}
	if err != nil || !releases[now].Fails() {
		return releases, now, now, err
	}
	first, err = b.edge(ctx, releases, now, -1)
	if err == nil {
		last, err = b.edge(ctx, releases, now, len(releases))
	}
	return releases, first, last, err
}

// list returns the releases, and the index of the version that the input was found with.
func (b *Bisection) list(ctx context.Context) (releases []Release, now int, err error) {
	in, err := locate(ctx, b.File, b.Options)
	if err != nil {
		return nil, 0, err
	}
	type listed struct {
		Version  string
		Versions []string
		Replace  *listed
	}
	m, err := goenv.DecodeOne[listed](module.Go(in.Target.Context(ctx), in.Target.Package.Dir, "list", "-m", "-versions", "-json", b.Module))
	if err != nil {
		return nil, 0, fmt.Errorf("ijongo bisect: -module %s: %w", b.Module, err)
	}
	if m.Replace != nil {
		m.Version = m.Replace.Version
	}
	if m.Version == "" {
		return nil, 0, fmt.Errorf("ijongo bisect: -module %s: the build has no released version of it", b.Module)
	}
	if n := len(m.Versions); n > 0 && !slices.ContainsFunc(m.Versions, b.Among.Contains) {
		return nil, 0, fmt.Errorf("ijongo bisect: -versions leaves out all of %s (it has %s to %s)", b.Module, m.Versions[0], m.Versions[n-1])
	}
	versions := append(slices.DeleteFunc(m.Versions, func(v string) bool {
		return v == m.Version || semver.Prerelease(v) != "" || !b.Among.Contains(v)
	}), m.Version)
	semver.Sort(versions)
	for _, v := range versions {
		releases = append(releases, Release{Version: v})
	}
	return releases, slices.Index(versions, m.Version), nil
}

// edge returns the last release that fails, going from the failing release bad towards end. A release with
// which the harness does not build tells nothing, and ends the search in that direction.
func (b *Bisection) edge(ctx context.Context, releases []Release, bad, end int) (int, error) {
	for bad != end-1 && bad != end+1 {
		middle := (bad + end) / 2
		if err := b.try(ctx, &releases[middle]); err != nil {
			return 0, err
		}
		if releases[middle].Fails() {
			bad = middle
		} else {
			end = middle
		}
	}
	return bad, nil
}

// try builds and judges a release.
func (b *Bisection) try(ctx context.Context, r *Release) error {
	o := b.Options
	o.With = []string{b.Module + "@" + r.Version}
	in, err := locate(ctx, b.File, o)
	if err == nil {
		err = in.Target.Borrow(ctx, func(binary *build.Binary) error {
			if err := in.start(ctx, binary, o); err != nil {
				return err
			}
			defer in.Close()
			return b.judge(ctx, in, r)
		})
	}
	if ctx.Err() != nil || errors.As(crash.Explain(err), new(*crash.Error)) { // neither says anything about the version
		return cmp.Or(ctx.Err(), err)
	}
	r.Err = err
	if err != nil {
		r.Verdict = nil
	}
	return b.Judged(r)
}

func (b *Bisection) judge(ctx context.Context, in *Input, r *Release) (err error) {
	f, n := in.failure(b.key), b.Runs
	r.Scenario = in.IsScenario()
	if b.ByRule {
		n = f.Runs(engines.BisectRule, in.Description)
	}
	code := &judge.Code{Checks: in.runner.Target().Checks.Checks} // a release may well lack the expected message
	r.Verdict, err = judge.Judge{Harness: in.Harness, Code: code}.Decide(ctx, f, n)
	if err != nil {
		return err
	}
	b.key = cmp.Or(b.key, r.Outcome.Key)
	if r.Scenario || r.Result != rules.Fixed {
		return nil
	}
	for o, err := range in.Random(ctx, n) { // in another version everything may take other times
		if err != nil {
			return err
		}
		r.Random++
		if o.FailsWith(b.key) {
			r.Result, r.Outcome = rules.Fails, o
			break
		}
	}
	return nil
}
