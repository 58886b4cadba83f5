package campaign

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// Format is the version of the campaign directory.
const Format = 2

const (
	infoFile  = "campaign.json"
	lockFile  = results.LockFile
	statsFile = "stats.jsonl"

	inboxDir    = "corpus"
	suspectsDir = "suspects"
	keptDir     = "kept"
)

// Info is campaign.json. A replay needs it to build the target again.
type Info struct {
	Format      int
	Target      string        // FuzzXxx
	Package     string        // import path
	Dir         string        // directory of the package, absolute or relative to the campaign directory
	Annotations []string      `json:",omitempty"` // -annotations, absolute
	Instrument  string        `json:",omitempty"` // -instrument
	Skip        []string      `json:",omitempty"` // -skip
	Dictionary  string        `json:",omitempty"` // -dict, absolute
	Tags        string        `json:",omitempty"` // -tags
	Race        bool          `json:",omitempty"` // -race
	With        []string      `json:",omitempty"` // -with
	Timeout     time.Duration // of one run, in nanoseconds
	MemLimit    int64         `json:",omitempty"` // of a process, in bytes
	Setting

	ChangedFuncs []string `json:"-"` // of a cluster: the functions in which -changed has found places
}

// A Setting is what else decides what happens in a schedule of faults.
type Setting struct {
	Changed string   `json:",omitempty"` // -changed: a commit, a patch or MODULE@VERSION
	Aims    []string `json:",omitempty"` // -aim
	Passes  string   `json:",omitempty"` // -known
	Date    string   `json:",omitempty"` // -date: when the clock of a simulated cluster starts
	Env     []string `json:",omitempty"` // the variables that the code reads: KEY, or KEY=VALUE for -env
	Unset   []string `json:",omitempty"` // the names of those that are not set, or that a failure does not need
	Set     []string `json:",omitempty"` // -set: NAME=VALUE, of the settings that no run draws
}

// PackageDir returns the directory of the package, for a campaign in dir.
func (i *Info) PackageDir(dir string) string {
	if filepath.IsAbs(i.Dir) {
		return i.Dir
	}
	return filepath.Join(dir, i.Dir)
}

// Moved returns the description for another checkout, in which the package is in dir. The
// files that it names keep their places relative to the package. i.Dir must be absolute.
func (i Info) Moved(dir string) Info {
	move := func(file string) string {
		if file == "" || !filepath.IsAbs(file) {
			return file
		}
		return absolute(dir, relative(i.Dir, file))
	}
	moved := i
	moved.Dir, moved.Dictionary, moved.Annotations = dir, move(i.Dictionary), nil
	for _, sidecar := range i.Annotations {
		moved.Annotations = append(moved.Annotations, move(sidecar))
	}
	if revision.IsPatch(i.Changed) {
		moved.Changed = move(i.Changed)
	}
	return moved
}

// ReadInfo reads campaign.json of the campaign in dir.
func ReadInfo(dir string) (*Info, error) {
	path := filepath.Join(dir, infoFile)
	var i Info
	if err := wholefile.ReadJSON(path, &i, "restore it, or delete it: the next search writes a new one"); err != nil {
		return nil, err
	}
	if i.Format < oldestFormat || i.Format > Format {
		return nil, fmt.Errorf("%s: format %d, this ijongo reads %d to %d (use the ijongo that wrote it, or another -dir)", path, i.Format, oldestFormat, Format)
	}
	return &i, nil
}

// NoFolder is the error for a directory that is missing, or does not belong to a campaign.
func NoFolder(dir string) error {
	return fmt.Errorf("%s: not a campaign directory (ijongo fuzz makes one: .ijongo/FuzzXxx beside the package, or what -dir names)", dir)
}

// A Folder is the directory of a campaign. Campaigns with different names can share one.
// Each campaign is locked by one process at a time.
type Folder struct {
	Dir  string
	name string // of the campaign, empty for the only one
	info Info
	lock *os.File

	otherSettings bool // the previous campaign had other values of -set or of the harness's variables
}

// ErrLocked means that another process works in the directory.
var ErrLocked = errors.New("another search is running in this directory (wait for it, use another -dir, or give this search a -name, so that the two share what they find)")

// taken are the names that a campaign cannot have.
var taken = []string{"build", "corpus", "coverage", "failures", "suspects"}

// queueName matches the queues of a campaign without a name, and of minimized
// corpora.
var queueName = regexp.MustCompile(`^(w|afl|min)[0-9]+$`)

// CheckName returns an error if a campaign cannot have that name.
func CheckName(name string) error {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"
	switch {
	case name == "":
		return nil
	case name[0] == '.' || strings.Trim(name, letters) != "":
		return fmt.Errorf("name %q (letters, digits, and _.- but no dot first)", name)
	case slices.Contains(taken, name) || queueName.MatchString(name):
		return fmt.Errorf("name %s is reserved in the directory (choose another)", name)
	}
	return nil
}

// Open opens or makes the directory, and locks the campaign with that name, which may be
// empty. It returns an error if the directory belongs to another target.
func Open(dir, name string, info Info) (*Folder, error) {
	if err := CheckName(name); err != nil {
		return nil, err
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	f := &Folder{Dir: dir, name: name, info: info}
	if err := results.Claim(dir, name); err != nil {
		return nil, err
	}
	for _, sub := range []string{f.home(), f.inbox(), f.failures()} {
		if err := results.Make(sub); err != nil {
			return nil, err
		}
	}
	if err := f.take(); err != nil {
		return nil, err
	}
	if err := f.claim(); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// Build returns the directory with links to the instrumented copy and the binary.
func (f *Folder) Build() string { return filepath.Join(f.home(), "build") }

// plainBinary returns the test binary without instrumentation, which each search builds if it needs it.
func (f *Folder) plainBinary() string { return filepath.Join(f.Build(), "plain.test") }

// home returns the directory of everything that the campaign does not share.
func (f *Folder) home() string { return filepath.Join(f.Dir, f.name) }

func (f *Folder) inbox() string      { return filepath.Join(f.Dir, inboxDir) }
func (f *Folder) failures() string   { return filepath.Join(f.Dir, "failures") }
func (f *Folder) kept() string       { return filepath.Join(f.Dir, keptDir) }
func (f *Folder) suspects() string   { return filepath.Join(f.Dir, suspectsDir) }
func (f *Folder) statistics() string { return filepath.Join(f.home(), statsFile) }
func (f *Folder) judged() string     { return filepath.Join(f.home(), "judged") }
func (f *Folder) coverage() string   { return filepath.Join(f.home(), cover.FileName) }

// firstInputs returns the directory with the first input of each bin, and covering the
// list of what each input covers.
func (f *Folder) firstInputs() string { return filepath.Join(f.home(), "coverage", "inputs") }
func (f *Folder) covering() string    { return filepath.Join(f.home(), cover.InputsName) }

// aflDir returns the directory for the needs of instances of AFL++, and aflSeeds the
// folder with the inputs from which new instances start.
func (f *Folder) aflDir() string   { return filepath.Join(f.home(), ".afl") }
func (f *Folder) aflSeeds() string { return filepath.Join(f.aflDir(), "in") }

// take locks the campaign.
func (f *Folder) take() (err error) {
	f.lock, err = results.Lock(f.home(), ErrLocked)
	return err
}

// claim checks that the directory belongs to the target, and removes temporary files.
func (f *Folder) claim() error {
	old, err := ReadInfo(f.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if old != nil && (old.Target != f.info.Target || old.Package != f.info.Package) {
		return fmt.Errorf("%s: is the campaign directory of %s in %s (use another -dir)", f.Dir, old.Target, old.Package)
	}
	f.otherSettings = old != nil && !(slices.Equal(old.Set, f.info.Set) && slices.Equal(old.Env, f.info.Env))
	return f.sweep()
}

// stale is the age at which a temporary file in a shared directory must be from a killed
// campaign.
const stale = time.Hour

// sweep removes the temporary files of killed campaigns.
func (f *Folder) sweep() error {
	for _, shared := range []string{f.Dir, f.suspects()} {
		if err := corpus.Sweep(shared, stale); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := corpus.Sweep(f.home(), 0); f.name != "" && err != nil {
		return err
	}
	return f.sweepQueues()
}

// describe writes campaign.json.
func (f *Folder) describe() error {
	if err := f.keepOldInfo(); err != nil {
		return err
	}
	i := f.info
	i.Format = Format
	i.Dir = beneath(f.Dir, i.Dir)
	return wholefile.WriteJSON(filepath.Join(f.Dir, infoFile), i)
}

// beneath returns the package directory relative to the campaign directory, if the latter is
// in the former, so that both can be moved together.
func beneath(campaign, pkg string) string {
	up, err := filepath.Rel(campaign, pkg)
	if err != nil || strings.Trim(up, "./\\") != "" {
		return pkg
	}
	return up
}

// Close removes what only this search has needed, and releases the lock.
func (f *Folder) Close() error {
	return errors.Join(ignoreMissing(os.Remove(f.plainBinary())), f.lock.Close())
}

// cleared removes an input from suspects/.
func (f *Folder) cleared(input []byte) error {
	return ignoreMissing(os.Remove(filepath.Join(f.suspects(), corpus.Name(input))))
}
