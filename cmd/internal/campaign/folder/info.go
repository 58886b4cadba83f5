package folder

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/internal/migrate"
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
		return modfiles.Resolve(dir, Relative(i.Dir, file))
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
	if i.Format < migrate.OldestCampaign || i.Format > Format {
		return nil, fmt.Errorf("%s: format %d, this ijongo reads %d to %d (use the ijongo that wrote it, or another -dir)", path, i.Format, migrate.OldestCampaign, Format)
	}
	return &i, nil
}

// WriteInfo writes campaign.json.
func (f *Folder) WriteInfo() error {
	if err := f.keepOldInfo(); err != nil {
		return err
	}
	i := f.Info
	i.Format = Format
	i.Dir = beneath(f.Dir, i.Dir)
	return wholefile.WriteJSON(filepath.Join(f.Dir, infoFile), i)
}

// keepOldInfo copies a campaign.json of an earlier version, before it is replaced.
func (f *Folder) keepOldInfo() error {
	old, err := ReadInfo(f.Dir)
	if err != nil || old.Format == Format {
		return wholefile.IgnoreMissing(err)
	}
	path := filepath.Join(f.Dir, infoFile)
	return copyFile(fmt.Sprintf("%s.format%d", path, old.Format), path)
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

// BuildFlags are the fields of [Info] that decide what is built. A failure keeps them, as the next
// campaign in its directory may have others.
type BuildFlags struct {
	Annotations []string `json:",omitempty"` // relative to the package
	Instrument  string   `json:",omitempty"`
	Skip        []string `json:",omitempty"`
	Tags        string   `json:",omitempty"`
	With        []string `json:",omitempty"`
	Race        bool     `json:",omitempty"`
}

// BuildFlags returns those of i, with paths relative to pkgDir, the directory of its package.
func (i *Info) BuildFlags(pkgDir string) *BuildFlags {
	b := &BuildFlags{nil, relativePatterns(pkgDir, i.Instrument), i.Skip, i.Tags, i.With, i.Race}
	for _, sidecar := range i.Annotations {
		b.Annotations = append(b.Annotations, Relative(pkgDir, sidecar))
	}
	return b
}

// UseBuildFlags replaces those of i. Its package is in pkgDir.
func (i *Info) UseBuildFlags(b *BuildFlags, pkgDir string) {
	i.With, i.Instrument, i.Skip, i.Tags, i.Race, i.Annotations = slices.Clone(b.With), b.Instrument, b.Skip, b.Tags, b.Race, nil
	for _, sidecar := range b.Annotations {
		i.Annotations = append(i.Annotations, modfiles.Resolve(pkgDir, sidecar))
	}
}

// Relative returns path as it is seen from dir, so that it holds in another checkout.
func Relative(dir, path string) string {
	if rel, err := filepath.Rel(dir, path); err == nil {
		return filepath.ToSlash(rel)
	}
	return path
}

// relativePatterns does the same for the directories in a list of package patterns.
func relativePatterns(dir, list string) string {
	patterns := strings.Split(list, ",")
	for i, pattern := range patterns {
		if filepath.IsAbs(pattern) {
			patterns[i] = "./" + Relative(dir, pattern)
		}
	}
	return strings.Join(patterns, ",")
}
