package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/afl"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/rewrite/change"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/simulator"
)

// fuzzFlags are the flags of ijongo fuzz.
type fuzzFlags struct {
	run, engine, dir, name, feedback, goal, changed, instrument, dict, tags string
	mutator, date                                                           string
	annotations, aims, skip, with                                           list
	time, timeout                                                           time.Duration
	execs, events, seed                                                     uint64
	workers, length                                                         int
	steer                                                                   wire.SteerMode
	guided, keepGoing, json, markdown, ui, why, snapshots                   bool
	memLimit, snapshotMemory                                                size
	which                                                                   wire.Which
	pkg                                                                     string
	given                                                                   map[string]bool // -time, -x length: what the command line has

	shard shardFlags

	patterns []string      // in place of pkg, if they may match several packages
	inTurn   bool          // this is one of several searches, with one summary
	guides   []string      // channels of -x feedback
	afl      *campaign.AFL // nil for the native engine
}

// channels are the words of -x feedback, but for allPairs.
var channels = []string{"edges", "set", "max", "bins", "archive"}

// allPairs lets the archive distinguish pairs of set values even if crosses are
// declared.
const allPairs = "pairs"

// steadyShare is the share of second runs that must equal the first. Below it feedback
// is mostly noise.
const steadyShare = 0.95

func runFuzz(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	var f fuzzFlags
	if err := f.parse(args, stdout); err != nil {
		return err
	}
	var err error
	if f.guides, err = f.channels(); err != nil {
		return err
	}
	if f.afl, err = f.fuzzer(ctx); err != nil {
		return err
	}
	if f.ui {
		if err := isScreen(stdout); err != nil {
			return fmt.Errorf("ijongo fuzz: %w", err)
		}
	}
	if err := f.openShard(ctx); err != nil {
		return err
	}
	// A second interrupt ends the program at once. A shard may get SIGTERM twice, from its
	// scheduler and from the script around it, and still has to flush.
	fatal := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if f.shard.bucket != nil {
		fatal = fatal[:1]
	}
	context.AfterFunc(ctx, func() { signal.Reset(fatal...) })
	if f.patterns != nil {
		return f.searchAll(ctx, stdout, stderr)
	}
	_, err = f.search(ctx, stdout, stderr)
	return err
}

// search runs and reports the campaign of one fuzz function. The result is nil
// if it has not begun.
func (f *fuzzFlags) search(ctx context.Context, stdout, stderr io.Writer) (*campaign.Result, error) {
	t, err := f.target(ctx, stderr)
	if err != nil {
		return nil, err
	}
	if err := t.recordVariables(); err != nil {
		return nil, err
	}
	folder, bin, err := t.open(ctx)
	if errors.Is(err, context.Canceled) {
		return nil, errors.New("ijongo: interrupted before the search began")
	}
	if err != nil {
		return nil, err
	}
	defer folder.Close() // it only releases the lock
	describeBinary(t, bin)
	places, added := t.aims(bin.Manifest)
	if f.goal == "" && places > 0 {
		f.goal = ijon.ChangeGoal
	}
	member, err := f.joinStore(ctx, t, bin, stdout)
	if err != nil {
		return nil, err
	}
	t.logf("seed %d, %s%s, campaign directory %s", f.seed, plural.Of(f.workers, "worker"), with(f.afl.Name()), near(filepath.Join(t.dir, f.name)))
	out := &reporter{target: t, places: places, added: added, comment: f.markdown, causes: bin.Manifest.Causes, stdout: stdout, stderr: stderr, json: f.json, why: f.why, inTurn: f.inTurn, atOnce: f.keepGoing && !f.ui && !f.markdown}
	c := campaign.Config{
		Target: f.limit(t.built(bin)),
		Folder: folder, Testdata: f.testdata(t), Edges: bin.Manifest.Counters,
		Time: f.time, Execs: f.execs, Events: f.events, Length: f.length, Seed: f.seed, Workers: f.workers, Feedback: f.guides, Goal: f.goal,
		Timeout: f.timeout, KeepGoing: f.keepGoing, Which: f.which, NoSnapshots: !f.snapshots, AFL: f.afl, Steer: f.steer,
		Shard: f.shard.id.Index, Shards: f.shard.id.Count,
		AtOnce:   f.guided || f.given["-goal"] || f.given["-x feedback"],
		Progress: out.progress, Suspected: out.suspected, Failed: out.failed, Minimized: out.minimized, Logf: t.logf,
	}
	out.start(&c, bin.Manifest)
	if member != nil {
		return member.search(ctx, c, out)
	}
	run := campaign.Run
	if f.ui {
		run = out.onScreen
	}
	r, err := run(ctx, c)
	if err != nil {
		return r, out.abort(r, err)
	}
	return r, out.end(r)
}

func (f *fuzzFlags) parse(args []string, stdout io.Writer) error {
	fs := flag.NewFlagSet("fuzz", flag.ContinueOnError)
	f.targetFlags(fs)
	fs.StringVar(&f.engine, "engine", native, "search with `ENGINE`: native, or afl for afl-fuzz (the one in PATH, or the one that "+afl.EnvTool+" names)")
	fs.DurationVar(&f.time, "time", 0, "stop after `D`, such as 60s; several fuzz functions share it")
	fs.Uint64Var(&f.execs, "execs", 0, "stop after `N` runs of each fuzz function")
	fs.Uint64Var(&f.seed, "seed", rand.Uint64N(1e9), "use seed `N`; with -workers 1 and -execs the same seed reproduces a campaign exactly")
	fs.IntVar(&f.workers, "workers", runtime.GOMAXPROCS(0), "search in `N` processes")
	fs.Lookup("seed").DefValue, fs.Lookup("workers").DefValue = "random", "one per CPU" // help is the same everywhere
	fs.StringVar(&f.dir, "dir", "", "keep the campaign in `DIR`, and write nothing beside the package (default .ijongo/FuzzXxx beside it)")
	fs.StringVar(&f.name, "name", "", "name this campaign `NAME`, so that it can share its directory with campaigns of other names, on this machine or others")
	fs.StringVar(&f.goal, "goal", "", "let only annotations with goal `TAG` guide")
	fs.StringVar(&f.changed, "changed", "", "aim at what has changed since `REVISION` of git, with a patch FILE.diff, or since MODULE@VERSION of a dependency")
	aimFlag(fs, &f.aims)
	fs.Func("date", "start the clock of a simulated cluster at `DATE`, YYYY-MM-DD or RFC 3339 (default: the next full hour)", func(text string) error {
		_, err := simulator.ParseDate(text)
		f.date = text
		return err
	})
	fs.BoolVar(&f.guided, "guided", false, "use guidance from the first run; for a cluster, mutate schedules by coverage instead of sweeping states")
	fs.DurationVar(&f.timeout, "timeout", campaign.DefaultTimeout, "report a run that takes longer than `D` as a hang; 0 is no limit")
	f.snapshotMemory = wire.DefaultSnapshotMemory
	fs.Var(&f.snapshotMemory, "snapshotmem", "keep up to `SIZE` of snapshots of a simulated cluster in each worker; 0 keeps none")
	f.memLimit = campaign.DefaultMemLimit
	fs.Var(&f.memLimit, "memlimit", "fail if a process needs more than `SIZE` of memory, such as 512MB (Linux); 0 is no limit")
	fs.BoolVar(&f.keepGoing, "keep-going", false, "continue after a failure")
	knownFlag(fs, &f.which.Known)
	regexpFlag(fs, &f.which.Sought, "seek", "ignore failures whose message does not match `REGEXP`")
	fs.BoolVar(&f.json, "json", false, "print JSON on standard output, one object per line")
	fs.BoolVar(&f.markdown, "markdown", false, "print the result as Markdown, for a comment on a pull request")
	fs.BoolVar(&f.ui, "ui", false, "show the campaign on the full screen; q stops it")
	fs.BoolVar(&f.why, "why", false, "print at the end which annotations helped, and what they cost")
	fs.StringVar(&f.mutator, "mutator", "", "let afl-fuzz use the mutator in `FILE`, which ijongo mutator has built")
	f.shard.flags(fs)
	x := newExperiments(f)
	fs.Var(x, "x", x.usage())
	x.deprecatedFlags(fs)
	if err := parseFlags(fs, args, "[flags] PACKAGES", stdout); err != nil {
		return err
	}
	f.given = make(map[string]bool)
	fs.Visit(func(given *flag.Flag) { f.given["-"+given.Name] = true })
	x.Visit(func(given *flag.Flag) { f.given["-x "+given.Name] = true })
	return f.check(fs.Args())
}

// knownFlag is the flag -known.
func knownFlag(fs *flag.FlagSet, to *string) {
	regexpFlag(fs, to, "known", "ignore failures whose message matches `REGEXP`")
}

// regexpFlag is a flag whose value has to be a regular expression.
func regexpFlag(fs *flag.FlagSet, to *string, name, usage string) {
	fs.Func(name, usage, func(text string) error {
		*to = text
		if _, err := regexp.Compile(text); err != nil {
			return fmt.Errorf("%w (write %s to match it literally)", err, quote.Shell(`\Q`+text+`\E`))
		}
		return nil
	})
}

// targetFlags are the flags that say what is built.
func (f *fuzzFlags) targetFlags(fs *flag.FlagSet) {
	fs.StringVar(&f.run, "run", "", "fuzz the function that matches `REGEXP`; not needed if there is only one")
	fs.Var(&f.annotations, "annotations", "use this sidecar, `FILE.ijon`, instead of those beside the package; may be repeated")
	fs.StringVar(&f.dict, "dict", "", "try the words in `FILE`, a dictionary of AFL++ or libFuzzer (also FILE@LEVEL, or a directory), as well as the constants of the code")
	fs.StringVar(&f.instrument, "instrument", "", "instrument these packages too: `PATTERNS`, separated by commas; none has only annotations and no counters")
	skipFlag(fs, &f.skip)
	fs.StringVar(&f.tags, "tags", "", "build with these `TAGS`, separated by commas")
	withFlag(fs, &f.with)
}

// take takes the package, and checks targetFlags.
func (f *fuzzFlags) take(args []string) error {
	switch {
	case len(args) == 0:
		return errors.New("no package (write the directory of a package with a fuzz function, such as ./examples/etcd-raft)")
	case len(args) > 1:
		return fmt.Errorf("%d packages (name one)", len(args))
	case f.instrument != build.NoCounters && slices.Contains(strings.Split(f.instrument, ","), build.NoCounters):
		return fmt.Errorf("-instrument %s (write none without other patterns)", f.instrument)
	}
	f.pkg = args[0]
	return nil
}

func (f *fuzzFlags) check(args []string) error {
	if len(args) == 0 && bundled != nil {
		args = []string{"./..."}
	}
	if several(args) {
		f.patterns, args = args, args[:1]
	}
	if err := f.take(args); err != nil {
		return fmt.Errorf("ijongo fuzz: %w", err)
	}
	switch {
	case f.engine != native && f.engine != aflEngine:
		return fmt.Errorf("ijongo fuzz: -engine %s (there are %s and %s)", f.engine, native, aflEngine)
	case f.workers < 1:
		return fmt.Errorf("ijongo fuzz: -workers %d (at least 1)", f.workers)
	case f.length < 0:
		return fmt.Errorf("ijongo fuzz: -x length=%d (at least 1)", f.length)
	case f.ui && f.json, f.ui && f.markdown, f.json && f.markdown:
		return errors.New("ijongo fuzz: of -ui, -json and -markdown only one can have standard output")
	case f.memLimit != 0 && f.memLimit < leastMemory:
		return fmt.Errorf("ijongo fuzz: -memlimit %v (at least %v, or 0 for none)", f.memLimit, size(leastMemory))
	case f.time < 0 || f.timeout < 0:
		return errors.New("ijongo fuzz: -time and -timeout must not be negative")
	}
	if err := campaign.CheckName(f.name); err != nil {
		return fmt.Errorf("ijongo fuzz: -name: %w", err)
	}
	return f.checkEngine()
}

// channels are those that guide the search.
func (f *fuzzFlags) channels() ([]string, error) {
	if f.engine == aflEngine {
		return f.aflChannels()
	}
	if f.feedback == "none" {
		return nil, nil
	}
	list := strings.Split(f.feedback, ",")
	for _, c := range list {
		if c != allPairs && !slices.Contains(channels, c) {
			return nil, fmt.Errorf("ijongo fuzz: -x feedback=%s: no channel %q (there are %s and %s, or none)", f.feedback, c, strings.Join(channels, ", "), allPairs)
		}
	}
	return list, nil
}

// target finds the fuzz function.
func (f *fuzzFlags) target(ctx context.Context, stderr io.Writer) (*target, error) {
	if err := useTags(f.tags); err != nil {
		return nil, err
	}
	pkg, err := findPackage(ctx, f.pkg)
	if err != nil {
		return nil, err
	}
	name, err := pkg.Select(f.run)
	if err != nil {
		return nil, err
	}
	if err := useVersions(ctx, pkg.Dir, f.with); err != nil {
		return nil, err
	}
	dir := f.dir
	if dir == "" {
		dir = defaultDir(pkg, name) + versionSuffix(f.with) + f.shard.dirSuffix()
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return nil, err
	}
	info := campaign.Info{Target: name, Package: pkg.ImportPath, Dir: pkg.Dir, Instrument: f.instrument, Skip: f.skip, Setting: campaign.Setting{Aims: f.aims, Passes: f.which.Known}, Tags: f.tags, With: f.with, Timeout: f.timeout, MemLimit: int64(f.memLimit)}
	if pkg.Simulated {
		info.Date = cmp.Or(f.date, simulator.FormatDate(simulator.Today()))
	}
	if info.Changed = f.changed; f.changed != "" && bundled == nil {
		if info.Changed, err = change.Resolve(ctx, pkg.Dir, f.changed); err != nil {
			return nil, fmt.Errorf("-changed %s: %w (write a branch, tag or commit, FILE.diff or FILE.patch, or MODULE@VERSION of a dependency)", f.changed, err)
		}
	}
	if f.dict != "" {
		if info.Dictionary, err = filepath.Abs(f.dict); err != nil {
			return nil, err
		}
	}
	for _, a := range f.annotations {
		if a, err = filepath.Abs(a); err != nil {
			return nil, err
		}
		info.Annotations = append(info.Annotations, a)
	}
	t := &target{pkg: pkg, name: name, dir: dir, as: f.name, info: info, stderr: stderr}
	t.adoptSettings()
	return t, nil
}

// limit bounds the snapshots of a target, in the search and in minimizing.
func (f *fuzzFlags) limit(t campaign.Target) campaign.Target {
	if t.SnapshotMemory = int64(f.snapshotMemory); t.SnapshotMemory == 0 || !f.snapshots {
		t.SnapshotMemory = -1
	}
	return t
}

// testdata is the folder in which go test looks for inputs, or empty if nothing may be
// written beside the package. What fails with other versions does not belong there.
func (f *fuzzFlags) testdata(t *target) string {
	if f.dir != "" || bundled != nil || len(f.with) > 0 {
		return ""
	}
	return filepath.Join(t.pkg.Dir, "testdata", "fuzz", t.name)
}

// describeBinary reports what is instrumented.
func describeBinary(t *target, b *build.Binary) {
	printWarnings(t.stderr, b.Manifest.Warnings)
	t.logf("%s of %s: %s, %s in %s", t.name, t.pkg.ImportPath,
		plural.Of(len(b.Manifest.Counters), "counter"), plural.Of(b.Manifest.Annotated(), "annotation"), first(b.Manifest.Packages, 4))
	if in := b.Manifest.StandIns; in != nil {
		t.logf("%s", describeStandIns(in))
	}
}

// first names the first n packages, and says how many others there are.
func first(packages []string, n int) string {
	if len(packages) <= n+1 {
		return strings.Join(packages, ", ")
	}
	return fmt.Sprintf("%s and %d other packages", strings.Join(packages[:n], ", "), len(packages)-n)
}
