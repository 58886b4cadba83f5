package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// runBisect finds the released versions of a dependency with which a schedule fails.
func runBisect(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("bisect", flag.ContinueOnError)
	b := bisection{stdout: stdout, stderr: stderr}
	flags.StringVar(&b.module, "module", "", "try the versions of `MODULE`")
	flags.IntVar(&b.around, "around", 100, "before a version passes, also try `N` similar schedules and N random ones")
	flags.Func("versions", "try only the versions in `RANGE`, such as v3.5..v3.6", func(text string) (err error) {
		b.among, err = annot.ParseVersionRange(text)
		return err
	})
	b.timeout = timeoutFlag(flags)
	var err error
	if b.file, err = oneFile(flags, argv, stdout); err != nil {
		return err
	}
	if b.module == "" {
		return errors.New("ijongo bisect: no module (write -module go.etcd.io/raft/v3, say)")
	}
	return b.run(ctx)
}

type bisection struct {
	stdout, stderr io.Writer
	file, module   string
	around         int
	timeout        *time.Duration
	among          annot.VersionRange
	key            string   // of the failure
	versions       []string // released ones, and the one in use
	said           map[string]string
}

func (b *bisection) run(ctx context.Context) error {
	now, err := b.list(ctx)
	if err != nil {
		return err
	}
	b.said = map[string]string{}
	at := slices.Index(b.versions, now)
	if fails, err := b.fails(ctx, at); err != nil {
		return err
	} else if !fails {
		return fmt.Errorf("ijongo bisect: %s %s: %s (begin with a schedule that fails)", b.module, now, b.said[now])
	}
	first, err := b.edge(ctx, at, -1)
	if err != nil {
		return err
	}
	last, err := b.edge(ctx, at, len(b.versions))
	if err != nil {
		return err
	}
	b.conclude(first, last)
	return errFound
}

// list finds the versions, and returns the one that the schedule was found with.
func (b *bisection) list(ctx context.Context) (now string, err error) {
	s, err := b.find(ctx, nil)
	if err != nil {
		return "", err
	}
	out, err := module.Go(s.target.Context(ctx), s.target.Package.Dir, "list", "-m", "-versions", "-json", b.module)
	if err != nil {
		return "", fmt.Errorf("ijongo bisect: -module %s: %w", b.module, err)
	}
	var m struct {
		Version  string
		Versions []string
		Replace  *struct{ Version string }
	}
	if err := json.Unmarshal(out, &m); err != nil {
		return "", err
	}
	if now = m.Version; m.Replace != nil {
		now = m.Replace.Version
	}
	if now == "" {
		return "", fmt.Errorf("ijongo bisect: -module %s: the build has no released version of it", b.module)
	}
	if n := len(m.Versions); n > 0 && !slices.ContainsFunc(m.Versions, b.among.Contains) {
		return "", fmt.Errorf("ijongo bisect: -versions leaves out all of %s (it has %s to %s)", b.module, m.Versions[0], m.Versions[n-1])
	}
	for _, v := range m.Versions {
		if v == now || semver.Prerelease(v) == "" && b.among.Contains(v) {
			b.versions = append(b.versions, v)
		}
	}
	if !slices.Contains(b.versions, now) {
		b.versions = append(b.versions, now)
	}
	semver.Sort(b.versions)
	return now, nil
}

// edge is the last version that fails on the way from one that does to an end, if all
// versions between two that fail do as well.
func (b *bisection) edge(ctx context.Context, bad, end int) (int, error) {
	for bad != end-1 && bad != end+1 {
		middle := (bad + end) / 2
		fails, err := b.fails(ctx, middle)
		if err != nil {
			return 0, err
		}
		if fails {
			bad = middle
		} else {
			end = middle
		}
	}
	return bad, nil
}

// fails reports whether the failure is there with a version. One with which the harness
// does not build tells nothing, and ends the search in its direction.
func (b *bisection) fails(ctx context.Context, version int) (bool, error) {
	v := b.versions[version]
	fails, said, err := b.try(ctx, v)
	if ctx.Err() != nil {
		return false, ctx.Err()
	}
	if errors.As(crash.Explain(err), new(*crash.Error)) { // it says nothing about the version
		return false, err
	}
	if err != nil {
		line, _, _ := strings.Cut(err.Error(), "\n")
		said = "does not build: " + strings.TrimSuffix(line, ":")
	}
	b.said[v] = said
	_, err = fmt.Fprintf(b.stdout, "%-10s %s\n", v, said)
	return fails, err
}

func (b *bisection) try(ctx context.Context, version string) (fails bool, said string, err error) {
	s, err := b.find(ctx, []string{b.module + "@" + version})
	if err != nil {
		return false, "", err
	}
	err = s.target.Borrow(ctx, func(bin *build.Binary) (err error) {
		if err := s.prepare(ctx, s.target.Process(bin), *b.timeout); err != nil {
			return err
		}
		defer s.runner.Fresh()
		fails, said, err = b.judge(ctx, s)
		return err
	})
	return fails, said, err
}

// find finds the schedule and its target, with other versions.
func (b *bisection) find(ctx context.Context, with []string) (*schedule, error) {
	return findSchedule(ctx, "bisect", b.file, variant{with: with}, b.stderr)
}

// judge runs the schedule, and others like it if it passes.
func (b *bisection) judge(ctx context.Context, s *schedule) (fails bool, said string, err error) {
	if s.written {
		return b.judgeScenario(ctx, s)
	}
	o, err := s.runner.Run(ctx, s.input, false)
	if err != nil {
		return false, "", err
	}
	if b.key == "" {
		b.key = o.Key
	}
	switch {
	case o.FailsWith(b.key):
		return true, "fails: " + quote.Line(o.Key), nil
	case o.Fault != wire.OK:
		return false, "fails in another way: " + quote.Line(o.Key), nil
	}
	for _, others := range []struct {
		one  string
		runs iter.Seq2[wire.Outcome, error]
	}{
		{"schedule %d of those like it", campaign.Around(ctx, s.runner, s.input, s.desc, b.around)},
		{"random schedule %d", campaign.Random(ctx, s.runner, s.desc, b.around)}, // in another version everything may take other times
	} {
		n := 0
		for o, err := range others.runs {
			if err != nil {
				return false, "", err
			}
			if n++; o.FailsWith(b.key) {
				return true, fmt.Sprintf("fails with "+others.one+": %s", n, b.key), nil
			}
		}
	}
	return false, fmt.Sprintf("passes, as do %s like it and %d random ones", plural.Of(b.around, "schedule"), b.around), nil
}

// conclude says what came out.
func (b *bisection) conclude(first, last int) {
	what := "only " + b.versions[first] + " fails"
	if first < last {
		what = fmt.Sprintf("%s to %s fail", b.versions[first], b.versions[last])
	}
	for _, n := range []int{first - 1, last + 1} {
		if 0 <= n && n < len(b.versions) {
			said, _, _ := strings.Cut(b.said[b.versions[n]], ":")
			said, _, _ = strings.Cut(said, ",")
			what += "; " + b.versions[n] + " " + said
		}
	}
	fmt.Fprintln(b.stdout, what)
}

// judgeScenario plays a scenario, with other seeds if it passes.
func (b *bisection) judgeScenario(ctx context.Context, s *schedule) (fails bool, said string, err error) {
	v, err := replay.Judge(ctx, s.runner, s.scenario.Scenario, b.around)
	switch {
	case err != nil:
		return false, "", err
	case v.Result == replay.Inapplicable:
		return false, inapplicable + ": " + quote.Line(v.Why), nil
	case v.Result == replay.Ineffective:
		return false, inapplicable + ": " + quote.Line(v.Idle[0].Why), nil
	case v.Result == replay.Passes:
		return false, "passes with " + plural.Of(v.Tried, "seed"), nil
	case v.Unexpected:
		return false, "fails in another way: " + quote.Line(v.Outcome.Key), nil
	}
	b.key = cmp.Or(b.key, v.Outcome.Key)
	return true, "fails: " + quote.Line(v.Outcome.Key), nil
}
