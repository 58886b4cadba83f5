package folder

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/results"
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

// NoFolder is the error for a directory that is missing, or does not belong to a campaign.
func NoFolder(dir string) error {
	return fmt.Errorf("%s: not a campaign directory (ijongo fuzz makes one: .ijongo/FuzzXxx beside the package, or what -dir names)", dir)
}

// A Folder is the directory of a campaign. Campaigns with different names can share one.
// Each campaign is locked by one process at a time.
type Folder struct {
	Dir  string
	Name string // of the campaign, empty for the only one
	Info Info
	lock *os.File

	OtherSettings bool // the previous campaign had other values of -set or of the harness's variables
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
	f := &Folder{Dir: dir, Name: name, Info: info}
	if err := results.Claim(dir, name); err != nil {
		return nil, err
	}
	for _, sub := range []string{f.Home(), f.inbox(), f.FailuresDir()} {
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
func (f *Folder) Build() string { return filepath.Join(f.Home(), "build") }

// PlainBinary returns the test binary without instrumentation, which each search builds if it needs it.
func (f *Folder) PlainBinary() string { return filepath.Join(f.Build(), "plain.test") }

// Home returns the directory of everything that the campaign does not share.
func (f *Folder) Home() string { return filepath.Join(f.Dir, f.Name) }

// The next methods return places in the directory. The comment of the package says what each holds.

func (f *Folder) inbox() string        { return filepath.Join(f.Dir, inboxDir) }
func (f *Folder) FailuresDir() string  { return filepath.Join(f.Dir, "failures") }
func (f *Folder) KeptDir() string      { return filepath.Join(f.Dir, keptDir) }
func (f *Folder) SuspectsDir() string  { return filepath.Join(f.Dir, suspectsDir) }
func (f *Folder) StatsFile() string    { return filepath.Join(f.Home(), statsFile) }
func (f *Folder) JudgedFile() string   { return filepath.Join(f.Home(), "judged") }
func (f *Folder) CoverageFile() string { return filepath.Join(f.Home(), cover.FileName) }

// FirstInputsDir returns the directory with the first input of each bin, and CoveringFile the
// list of what each input covers.
func (f *Folder) FirstInputsDir() string { return filepath.Join(f.Home(), "coverage", "inputs") }
func (f *Folder) CoveringFile() string   { return filepath.Join(f.Home(), cover.InputsName) }

// AFLDir returns the directory for the needs of instances of AFL++, and AFLSeedsDir the
// folder with the inputs from which new instances start.
func (f *Folder) AFLDir() string      { return filepath.Join(f.Home(), ".afl") }
func (f *Folder) AFLSeedsDir() string { return filepath.Join(f.AFLDir(), "in") }

// take locks the campaign.
func (f *Folder) take() (err error) {
	f.lock, err = results.Lock(f.Home(), ErrLocked)
	return err
}

// claim checks that the directory belongs to the target, and removes temporary files.
func (f *Folder) claim() error {
	old, err := ReadInfo(f.Dir)
	if wholefile.IgnoreMissing(err) != nil {
		return err
	}
	if old != nil && (old.Target != f.Info.Target || old.Package != f.Info.Package) {
		return fmt.Errorf("%s: is the campaign directory of %s in %s (use another -dir)", f.Dir, old.Target, old.Package)
	}
	f.OtherSettings = old != nil && !(slices.Equal(old.Set, f.Info.Set) && slices.Equal(old.Env, f.Info.Env))
	return f.sweep()
}

// stale is the age at which a temporary file in a shared directory must be from a killed
// campaign.
const stale = time.Hour

// sweep removes the temporary files of killed campaigns.
func (f *Folder) sweep() error {
	for _, shared := range []string{f.Dir, f.SuspectsDir()} {
		if err := corpus.Sweep(shared, stale); wholefile.IgnoreMissing(err) != nil {
			return err
		}
	}
	if err := corpus.Sweep(f.Home(), 0); f.Name != "" && err != nil {
		return err
	}
	return f.sweepQueues()
}

// Close removes what only this search has needed, and releases the lock.
func (f *Folder) Close() error {
	return errors.Join(wholefile.IgnoreMissing(os.Remove(f.PlainBinary())), f.lock.Close())
}
