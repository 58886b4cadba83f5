package coverage

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/tested"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The coverage is written every saveEvery, or less often if writing would take more
// than 1/saveShare of the time.
const (
	saveEvery = 2 * time.Second
	saveShare = 20
)

// A Coverage adds up what all campaigns in a directory covered: earlier ones, as the
// folder has it, and this one, whose workers count in shared memory.
type Coverage struct {
	folder   *folder.Folder
	desc     *wire.Description
	goal     string
	workers  int
	observe  bool             // an observer counts instead of the workers
	watched  uint64           // runs of the observer
	Counters process.Counters // the file and the size of shared
	shared   *wire.Coverage

	profile *cover.Profile
	bins    []*cover.Bin  // of the profile, by number
	owners  []*cover.Item // of each bin
	firsts  []int         // the number of each item's first bin
	past    past
	growth  growthLog
	inputs  map[string][]int // bins that each input covers, by its name

	functions outline.Program // of a cluster
	Edited    []string        // as in fingerprint.Program

	saved time.Time
	took  time.Duration // to write it
}

// A Config describes the campaign whose coverage is counted.
type Config struct {
	Folder      *folder.Folder
	Binary      string               // of the target
	Edges       []*cover.Edge        // of the target's counters; nil to leave them out
	Code        string               // a hash of the target's source; may be ""
	Fingerprint *fingerprint.Program // of a cluster's source; may be nil
	Goal        string               // only what is new for it counts as growth; "" for all
	Workers     int
	Observed    bool // one observer counts in place of the workers, which are instances of AFL++
	Logf        func(string, ...any)
}

// New returns the coverage at the start of a campaign.
func New(c Config, d *wire.Description) (*Coverage, error) {
	if len(c.Edges) > 0 && len(c.Edges) != d.Counters {
		return nil, fmt.Errorf("the test binary has %d counters, and the manifest of its copy %d (run ijongo clean, so that both are built again)", d.Counters, len(c.Edges))
	}
	v := &Coverage{
		folder: c.Folder, desc: d, goal: c.Goal, workers: c.Workers, growth: newGrowthLog(),
		profile: &cover.Profile{Module: d.Module, Manifest: d.Manifest, Items: cover.Items(d.Items), Edges: c.Edges, Readings: slices.Clone(d.Readings)},
		inputs:  make(map[string][]int),
	}
	if c.Observed {
		v.observe, v.workers = true, 1
	}
	for _, i := range v.profile.Items {
		v.firsts = append(v.firsts, len(v.bins))
		for k := range i.Bins {
			v.bins = append(v.bins, &i.Bins[k])
			v.owners = append(v.owners, i)
		}
	}
	v.past = past{bins: make([]uint64, len(v.bins)), edges: make([]uint64, len(c.Edges)), stale: make([]bool, len(v.bins))}
	code := cover.Code{Sum: c.Code, Began: time.Now().UTC(), Tool: folder.Version()}
	if c.Fingerprint != nil {
		functions, err := outline.Read(c.Binary)
		if err != nil {
			return nil, err
		}
		v.functions = functions
		code.Fingerprint = withAnnotations(*c.Fingerprint, d, functions)
	}
	if err := v.resume(code, c.Logf); err != nil {
		return nil, err
	}
	if err := v.prepare(); err != nil {
		return nil, err
	}
	if err := cover.WriteCode(v.folder.Home(), code); err != nil { // after the profile, which no longer has the violations of other code
		return nil, err
	}
	return v, v.share()
}

// prepare makes the directory of the first inputs, removes temporary files, and checks
// that the coverage can be written.
func (v *Coverage) prepare() error {
	inputs := v.folder.FirstInputsDir()
	if err := os.MkdirAll(inputs, 0o755); err != nil {
		return err
	}
	for _, dir := range []string{filepath.Dir(inputs), inputs} {
		if err := corpus.Sweep(dir, 0); err != nil {
			return err
		}
	}
	return v.Save(progress.Progress{})
}

// share makes the memory in which the workers count. No worker can claim a bin that
// already has a first input.
func (v *Coverage) share() error {
	if len(v.bins)+len(v.profile.Edges) == 0 {
		return nil
	}
	path, err := process.TempFile()
	if err != nil {
		return err
	}
	v.Counters.Size = &wire.Size{Bins: len(v.bins), Edges: len(v.profile.Edges), Workers: v.workers}
	v.Counters.File, err = os.OpenFile(path, os.O_RDWR, 0)
	if err := errors.Join(err, os.Remove(path)); err != nil {
		return err
	}
	if v.shared, err = wire.CreateCoverage(v.Counters.File, *v.Counters.Size); err != nil {
		return errors.Join(err, v.Counters.File.Close())
	}
	for k := range v.bins {
		if !v.open(k) {
			v.shared.Claim(uint32(k), v.workers)
		}
	}
	return nil
}

// open reports whether the bin has no first input of this program.
func (v *Coverage) open(bin int) bool { return v.bins[bin].First == "" || v.past.stale[bin] }

// Close releases the shared memory.
func (v *Coverage) Close() error {
	if v.shared == nil {
		return nil
	}
	return errors.Join(v.shared.Close(), v.Counters.File.Close())
}

// Receive notes what an input covers, as a worker reports it.
func (v *Coverage) Receive(m *wire.Covered, elapsed time.Duration) error {
	bins := make([]int, len(m.Bins))
	for k, bin := range m.Bins {
		bins[k] = int(bin)
	}
	v.inputs[m.Name] = bins
	if len(m.First) == 0 {
		return nil
	}
	if _, _, err := corpus.Add(v.folder.FirstInputsDir(), m.Input); err != nil {
		return err
	}
	for _, bin := range m.First {
		if v.open(int(bin)) {
			v.bins[bin].First, v.bins[bin].When = m.Name, v.past.time+elapsed
			v.past.stale[bin] = false
		}
	}
	return nil
}

// Ended releases the bins that the process of a worker claimed, and could not report
// before it died.
func (v *Coverage) Ended(worker int) {
	if v.observe {
		return // workers claim nothing
	}
	for k := range v.bins {
		if v.open(k) {
			v.shared.Release(k, worker)
		}
	}
}

// count brings the profile up to date.
func (v *Coverage) count(p progress.Progress) {
	runs := p.Runs
	if v.observe {
		runs = v.watched
	}
	v.profile.Runs, v.profile.Time = v.past.runs+runs, v.past.time+p.Elapsed
	for k, b := range v.bins {
		b.Hits = v.past.bins[k]
	}
	for k, e := range v.profile.Edges {
		e.Hits = v.past.edges[k]
	}
	for worker := 0; v.shared != nil && worker < v.workers; worker++ {
		for k, n := range v.shared.Bins(worker) {
			v.bins[k].Hits += n
		}
		for k, n := range v.shared.Edges(worker) {
			v.profile.Edges[k].Hits += n
		}
	}
}

// Forgot marks items for which a worker has forgotten instances.
func (v *Coverage) Forgot(items []int) {
	for _, n := range items {
		if n < len(v.profile.Items) {
			v.profile.Items[n].Forgotten = true
		}
	}
}

// Show adds to the progress how many bins are covered, and when that has last grown.
func (v *Coverage) Show(p *progress.Progress) {
	v.count(*p)
	v.growth.show(p)
	score := v.profile.Score()
	p.Bins, p.Wanted, p.Before = score.Covered, score.Wanted, v.past.time
	p.Groups, p.Forgotten = groups(v.profile), v.profile.Forgotten()
	p.Crosses = v.profile.CrossTotals()
}

// Due reports whether it is time to save.
func (v *Coverage) Due() bool {
	return time.Since(v.saved) >= max(saveEvery, saveShare*v.took)
}

// Save writes the coverage to the directory. The list of inputs comes first, so that
// after a kill it has an input for every bin that the profile calls hit.
func (v *Coverage) Save(p progress.Progress) error {
	begin := time.Now()
	v.count(p)
	inputs, err := v.present()
	if err != nil {
		return err
	}
	if err := cover.WriteInputs(v.folder.CoveringFile(), v.profile.Manifest, inputs); err != nil {
		return err
	}
	err = v.profile.WriteFile(v.folder.CoverageFile())
	v.saved = time.Now()
	v.took = v.saved.Sub(begin)
	return err
}

// present returns the inputs that are still in the directory, with what they cover,
// sorted by name.
func (v *Coverage) present() (list []cover.Input, err error) {
	there := make(map[string]bool)
	entries, err := corpus.AllFiles(v.folder.Dir)
	if err != nil {
		return nil, err
	}
	for _, f := range corpus.Live(entries) {
		there[f.Name] = true
	}
	firsts, err := os.ReadDir(v.folder.FirstInputsDir())
	if err != nil {
		return nil, err
	}
	for _, f := range firsts {
		there[f.Name()] = true
	}
	for _, name := range slices.Sorted(maps.Keys(v.inputs)) {
		if there[name] {
			list = append(list, cover.Input{Name: name, Bins: v.inputs[name]})
		}
	}
	return list, nil
}

// groups counts the bins of each covergroup, those of properties first.
func groups(p *cover.Profile) (list []progress.Group) {
	items := make(map[string][]*cover.Item)
	for _, i := range p.Items {
		items[i.Group] = append(items[i.Group], i)
	}
	for _, name := range slices.Sorted(maps.Keys(items)) {
		s := cover.ScoreOf(items[name])
		list = append(list, progress.Group{Name: name, Covered: s.Covered, Wanted: s.Wanted})
	}
	return list
}

// Observed counts a run of the observer. first is nil unless its input is the first to hit a bin.
func (v *Coverage) Observed(first *wire.Covered, readings []wire.Reading, elapsed time.Duration) error {
	v.watched++
	for _, r := range readings {
		v.profile.AddReading(r)
	}
	if first == nil {
		return nil
	}
	return v.Receive(first, elapsed)
}

// Summary says what has been tested after some runs. The other arguments are those of [tested.Of].
func (v *Coverage) Summary(runs uint64, dependencies []string, source func(file string) ([]byte, error)) *tested.Summary {
	t := tested.Of(v.profile, v.desc, dependencies, source)
	t.AddAnnotations(v.profile, v.desc, v.goal)
	t.Goals = tested.Goals(v.profile, v.lateBins(runs))
	return t
}

// Sweep returns how far the sweep is when a report is made, or nil if it has no case yet.
func (v *Coverage) Sweep(p *progress.Progress, shards int) *progress.Sweep {
	return progress.SweepOf(v.past.totals, p.Crosses, p.Elapsed, shards)
}
