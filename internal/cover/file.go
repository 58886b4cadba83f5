package cover

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/migrate"
)

// Read reads the profile in a file or directory. A directory is that of one or several
// campaigns, whose profiles are merged, that of ijongo test, or one to which
// programs wrote their coverage because IJONGO_COVERDIR named it. The latter needs
// the manifest.json of the instrumented copy to have edges.
//
// Of several campaigns in one directory, those that ran other code than the latest one
// contribute no violations; see [Profile.ForgetViolations].
func Read(path string) (*Profile, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.IsDir() {
		return readFile(path)
	}
	homes, err := Homes(path)
	if err != nil {
		return nil, err
	}
	if len(homes) > 0 && (len(homes) > 1 || homes[0] != path) {
		return readHomes(homes)
	}
	p, err := readFile(ProfileIn(path))
	if !errors.Is(err, fs.ErrNotExist) {
		return p, err
	}
	var raw []string
	if !exists(filepath.Join(path, campaignName)) { // which is not the description of a process
		if raw, err = rawFiles(path); err != nil {
			return nil, err
		}
	}
	if len(raw) == 0 {
		return nil, fmt.Errorf("%s: no coverage in this directory (name %s)", path, insteadOf(path))
	}
	manifest := filepath.Join(path, manifestName)
	if !exists(manifest) {
		manifest = ""
	}
	return ReadRaw(path, manifest)
}

// ProfileIn returns the path of the profile in the directory of a campaign or test.
func ProfileIn(dir string) string { return migrate.CoveragePath(filepath.Join(dir, FileName)) }

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// insteadOf says what to name in place of a directory without coverage, which may be that of a package.
func insteadOf(dir string) string {
	below, _ := filepath.Glob(filepath.Join(quote.Glob(dir), ".ijongo", "*")) // the pattern is valid
	var names []string
	for _, path := range below {
		if exists(ProfileIn(path)) {
			names = append(names, quote.Shell(path))
		}
	}
	if len(names) == 0 {
		return "a campaign directory, a directory of ijongo test or IJONGO_COVERDIR, or a profile"
	}
	return strings.Join(names, " or ")
}

// campaignName is a file in the directory of a campaign.
const campaignName = "campaign.json"

// Homes returns the directories in which the campaigns in dir keep their profiles. It
// returns none if dir is not the directory of a campaign.
func Homes(dir string) (homes []string, err error) {
	if !exists(filepath.Join(dir, campaignName)) {
		return nil, nil // if dir cannot be read, the caller notices
	}
	if exists(ProfileIn(dir)) {
		homes = append(homes, dir)
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		home := filepath.Join(dir, e.Name())
		if e.IsDir() && exists(ProfileIn(home)) {
			homes = append(homes, home)
		}
	}
	return homes, nil
}

func readFile(path string) (*Profile, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return Parse(path, textfile.Decode(text)) // a shell may have written it, with cover merge -o -
}

// WriteFile writes the profile to path. The file is replaced as a whole, or on
// an error left as it was.
func (p *Profile) WriteFile(path string) error {
	text, err := p.Encode()
	if err != nil {
		return err
	}
	return wholefile.Write(path, text, 0o644)
}

// ReadAll reads and merges profiles. Only a few of them are in memory at once.
func ReadAll(paths ...string) (p *Profile, notes []string, err error) { return readAll(paths, nil) }

// readAll is ReadAll without the violations of the paths that are outdated.
func readAll(paths []string, outdated map[string]bool) (p *Profile, notes []string, err error) {
	m := newMerger()
	for some := range slices.Chunk(paths, runtime.GOMAXPROCS(0)) {
		sides, err := ReadSides(some...)
		if err != nil {
			return nil, nil, err
		}
		for _, s := range sides {
			if outdated[s.Name] {
				s.ForgetViolations()
			}
			m.add(s)
		}
	}
	p, notes = m.result()
	return p, notes, nil
}

// ReadSides reads profiles on all processors. Their paths become the names of the
// sides.
func ReadSides(paths ...string) ([]Side, error) {
	sides := make([]Side, len(paths))
	errs := make([]error, len(paths))
	var all errgroup.Group
	all.SetLimit(runtime.GOMAXPROCS(0))
	for k, path := range paths {
		all.Go(func() error {
			defer fatal.OnPanic()
			sides[k].Name = path
			sides[k].Profile, errs[k] = Read(path)
			return nil // all errors are reported, not only the first
		})
	}
	_ = all.Wait()
	return sides, errors.Join(errs...)
}
