package campaign

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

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

// A coverage adds up what all campaigns in a directory covered: earlier ones, as the
// folder has it, and this one, whose workers count in shared memory.
type coverage struct {
	folder  *Folder
	workers int
	observe bool     // an observer counts instead of the workers
	watched uint64   // runs of the observer
	file    *os.File // of shared
	shared  *wire.Coverage

	profile *cover.Profile
	bins    []*cover.Bin  // of the profile, by number
	owners  []*cover.Item // of each bin
	past    past
	inputs  map[string][]int // bins that each input covers, by its name

	functions outline.Program // of a cluster
	edited    []string        // as in fingerprint.Program

	saved time.Time
	took  time.Duration // to write it
}

// The past is what earlier campaigns covered.
type past struct {
	runs  uint64
	time  time.Duration
	bins  []uint64 // hits of each
	edges []uint64 // runs that took each
	stale []bool   // whether the first input of each bin ran with other code

	totals  []cover.CrossTotal           // of the automatic crosses, as far as they still count
	crosses map[crossPlace]wire.CrossBin // bins of other code that no worker has reported again
}

// newCoverage returns the coverage at the start of a campaign.
func newCoverage(c Config, d *wire.Description) (*coverage, error) {
	if len(c.Edges) > 0 && len(c.Edges) != d.Counters {
		return nil, fmt.Errorf("the test binary has %d counters, and the manifest of its copy %d (run ijongo clean, so that both are built again)", d.Counters, len(c.Edges))
	}
	v := &coverage{
		folder: c.Folder, workers: c.Workers,
		profile: &cover.Profile{Module: d.Module, Manifest: d.Manifest, Items: cover.Items(d.Items), Edges: c.Edges, Readings: slices.Clone(d.Readings)},
		inputs:  make(map[string][]int),
	}
	if c.AFL != nil {
		v.observe, v.workers = true, 1
	}
	for _, i := range v.profile.Items {
		for k := range i.Bins {
			v.bins = append(v.bins, &i.Bins[k])
			v.owners = append(v.owners, i)
		}
	}
	v.past = past{bins: make([]uint64, len(v.bins)), edges: make([]uint64, len(c.Edges)), stale: make([]bool, len(v.bins))}
	code := cover.Code{Sum: c.Code, Began: time.Now().UTC(), Tool: Version()}
	if c.Fingerprint != nil {
		functions, err := outline.Read(c.Target.Binary)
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
	if err := cover.WriteCode(v.folder.home(), code); err != nil { // after the profile, which no longer has the violations of other code
		return nil, err
	}
	return v, v.share()
}

// resume reads what earlier campaigns in the directory covered. If the program has
// changed since, it keeps the items and bins that still exist, without their violations.
func (v *coverage) resume(code cover.Code, logf func(string, ...any)) error {
	old, err := cover.Read(cover.ProfileIn(v.folder.home()))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%w (restore it, or delete it to begin with no coverage)", err)
	}
	same := old.Manifest == v.profile.Manifest
	if !same {
		logf("the code has changed: the corpus runs again, and unchanged code keeps its coverage")
		v.markStale()
	}
	before, err := cover.ReadCode(v.folder.home())
	if err != nil {
		return fmt.Errorf("%w (delete it; the search writes a new one)", err)
	}
	changed := before.Differs(code) || !same && (before.Sum == "" || code.Sum == "")
	// A new runtime changes the sum by itself. So after an upgrade the manifest decides whether the code is the same.
	isUpgrade := before.Tool != code.Tool
	otherCode := changed && !isUpgrade || !same || v.folder.otherSettings
	if before.Fingerprint != nil && code.Fingerprint != nil {
		v.followEdit(old, before.Fingerprint, code.Fingerprint, logf)
	} else if otherCode {
		restartSweep(old, "the code or the settings have changed", logf)
	}
	v.resumeCrosses(old.Crosses, otherCode)
	if changed {
		for _, i := range old.ForgetViolations() {
			logf("earlier code has violated %s %s; the coverage counts that only if it happens again", i.Kind, i.Title())
		}
	}
	sum, notes := cover.Merge(cover.Side{Name: "this program", Profile: v.profile}, cover.Side{Name: "the coverage of earlier searches", Profile: old})
	for _, note := range notes {
		logf("%s", note)
	}
	v.past.runs, v.past.time = sum.Runs, sum.Time
	v.profile.Readings = sum.Readings[:len(v.profile.Readings)] // the others are of annotations that are gone
	k := 0
	for n, i := range v.profile.Items {
		i.Forgotten = sum.Items[n].Forgotten
		for j := range i.Bins {
			b := sum.Items[n].Bins[j]
			v.past.bins[k], i.Bins[j].First, i.Bins[j].When = b.Hits, b.First, b.When
			k++
		}
	}
	for k := range v.past.edges {
		v.past.edges[k] = sum.Edges[k].Hits
	}
	if !same {
		return nil
	}
	return v.resumeInputs()
}

// markStale notes that all first inputs ran with other code.
func (v *coverage) markStale() { v.past.stale = slices.Repeat([]bool{true}, len(v.bins)) }

func (v *coverage) resumeInputs() error {
	manifest, inputs, err := cover.ReadInputs(cover.InputsIn(v.folder.home()), len(v.bins))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if manifest != "" && manifest != v.profile.Manifest { // a campaign of another program was killed before it wrote both files
		v.markStale()
		return nil
	}
	if err != nil {
		return fmt.Errorf("%w (delete it; the search writes a new one)", err)
	}
	for _, in := range inputs {
		v.inputs[in.Name] = in.Bins
	}
	return nil
}

// prepare makes the directory of the first inputs, removes temporary files, and checks
// that the coverage can be written.
func (v *coverage) prepare() error {
	inputs := v.folder.firstInputs()
	if err := os.MkdirAll(inputs, 0o755); err != nil {
		return err
	}
	for _, dir := range []string{filepath.Dir(inputs), inputs} {
		if err := corpus.Sweep(dir, 0); err != nil {
			return err
		}
	}
	return v.save(Progress{})
}

// share makes the memory in which the workers count. No worker can claim a bin that
// already has a first input.
func (v *coverage) share() error {
	if v.size() == nil {
		return nil
	}
	path, err := tempFile()
	if err != nil {
		return err
	}
	v.file, err = os.OpenFile(path, os.O_RDWR, 0)
	if err := errors.Join(err, os.Remove(path)); err != nil {
		return err
	}
	if v.shared, err = wire.CreateCoverage(v.file, *v.size()); err != nil {
		return errors.Join(err, v.file.Close())
	}
	for k := range v.bins {
		if !v.open(k) {
			v.shared.Claim(uint32(k), v.workers)
		}
	}
	return nil
}

// size returns what there is to count, or nil if there is nothing.
func (v *coverage) size() *wire.Size {
	if len(v.bins)+len(v.profile.Edges) == 0 {
		return nil
	}
	return &wire.Size{Bins: len(v.bins), Edges: len(v.profile.Edges), Workers: v.workers}
}

// open reports whether the bin has no first input of this program.
func (v *coverage) open(bin int) bool { return v.bins[bin].First == "" || v.past.stale[bin] }

func (v *coverage) close() error {
	if v.shared == nil {
		return nil
	}
	return errors.Join(v.shared.Close(), v.file.Close())
}

// receive notes what an input covers, as a worker reports it.
func (v *coverage) receive(m *wire.Covered, elapsed time.Duration) error {
	bins := make([]int, len(m.Bins))
	for k, bin := range m.Bins {
		bins[k] = int(bin)
	}
	v.inputs[m.Name] = bins
	if len(m.First) == 0 {
		return nil
	}
	if _, _, err := corpus.Add(v.folder.firstInputs(), m.Input); err != nil {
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

// ended releases the bins that the process of a worker claimed, and could not report
// before it died.
func (v *coverage) ended(worker int) {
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
func (v *coverage) count(p Progress) {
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

// forgot marks items for which a worker has forgotten instances.
func (v *coverage) forgot(items []int) {
	for _, n := range items {
		if n < len(v.profile.Items) {
			v.profile.Items[n].Forgotten = true
		}
	}
}

// show adds to the progress how many bins are covered.
func (v *coverage) show(p *Progress) {
	v.count(*p)
	score := v.profile.Score()
	p.Bins, p.Wanted, p.Before = score.Covered, score.Wanted, v.past.time
	p.Groups, p.Forgotten = groups(v.profile), v.profile.Forgotten()
	p.Crosses = v.profile.CrossTotals()
}

// due reports whether it is time to save.
func (v *coverage) due() bool {
	return time.Since(v.saved) >= max(saveEvery, saveShare*v.took)
}

// save writes the coverage to the directory. The list of inputs comes first, so that
// after a kill it has an input for every bin that the profile calls hit.
func (v *coverage) save(p Progress) error {
	begin := time.Now()
	v.count(p)
	inputs, err := v.present()
	if err != nil {
		return err
	}
	if err := cover.WriteInputs(v.folder.covering(), v.profile.Manifest, inputs); err != nil {
		return err
	}
	err = v.profile.WriteFile(v.folder.coverage())
	v.saved = time.Now()
	v.took = v.saved.Sub(begin)
	return err
}

// present returns the inputs that are still in the directory, with what they cover,
// sorted by name.
func (v *coverage) present() (list []cover.Input, err error) {
	there := make(map[string]bool)
	entries, err := corpus.AllFiles(v.folder.Dir)
	if err != nil {
		return nil, err
	}
	for _, f := range corpus.Live(entries) {
		there[f.Name] = true
	}
	firsts, err := os.ReadDir(v.folder.firstInputs())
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
func groups(p *cover.Profile) (list []Group) {
	items := make(map[string][]*cover.Item)
	for _, i := range p.Items {
		items[i.Group] = append(items[i.Group], i)
	}
	for _, name := range slices.Sorted(maps.Keys(items)) {
		s := cover.ScoreOf(items[name])
		list = append(list, Group{Name: name, Covered: s.Covered, Wanted: s.Wanted})
	}
	return list
}
