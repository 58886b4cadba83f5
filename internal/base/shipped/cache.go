package shipped

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/golist"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// A cache is the directory with the stored plans and their files. [wholefile.Cache] trims it.
type cache string

func openCache(env goenv.Env) (cache, error) {
	dir, err := env.CacheDir()
	return cache(filepath.Join(dir, "ijongo", "builds")), err
}

// recordFormat is a part of the name of each record. Raise it when the same files get another plan.
const recordFormat = 1

// A record is a plan with what it was made from.
type record struct {
	Plan
	Files []string // whose contents count
	Dirs  []string // whose files count by their sizes and times, as a vendor directory takes long to read
	Made  []string // directories in the cache
	Stamp string
}

// stamp returns a text that changes with the record's inputs, and the time of their last change.
func (r *record) stamp() (stamp string, newest time.Time) {
	h := sha256.New()
	times := []time.Time{{}}
	for _, name := range r.Files {
		times = append(times, golist.AddFile(h, name))
	}
	for _, dir := range r.Dirs {
		entries, err := os.ReadDir(dir)
		fmt.Fprintln(h, dir, err)
		for _, e := range entries {
			if info, err := os.Stat(filepath.Join(dir, e.Name())); err == nil && !info.IsDir() {
				fmt.Fprintln(h, e.Name(), info.Size(), info.ModTime().UnixNano())
				times = append(times, info.ModTime())
			}
		}
	}
	return fmt.Sprintf("%x", h.Sum(nil)), slices.MaxFunc(times, time.Time.Compare)
}

func (r *record) isCurrent() bool {
	stamp, _ := r.stamp()
	return stamp == r.Stamp && !slices.ContainsFunc(r.Made, func(dir string) bool { return touch(dir) != nil })
}

// touch keeps a directory from being trimmed.
func touch(dir string) error { return os.Chtimes(dir, time.Time{}, time.Now()) }

// plan returns the plan with a key, and calls build unless that is up to date.
func (c cache) plan(key string, build func() (*record, error)) (Plan, error) {
	name := filepath.Join(string(c), fmt.Sprintf("%.12x.plan%d", sha256.Sum256([]byte(key)), recordFormat))
	var stored record
	if text, err := os.ReadFile(name); err == nil && json.Unmarshal(text, &stored) == nil && stored.isCurrent() {
		return stored.Plan, nil
	}
	began := time.Now()
	r, err := build()
	if err != nil {
		return Plan{}, err
	}
	slices.Sort(r.Dirs)
	r.Dirs = slices.Compact(r.Dirs)
	stamp, changed := r.stamp()
	r.Stamp = stamp
	text, err := json.Marshal(r)
	if err == nil && changed.Before(began) { // or else the plan may lack that change
		_ = wholefile.Cache(name, text) // without the file, the next command lists again
	}
	return r.Plan, err
}

// put returns a directory with some files. Equal files get the same directory, so that builds stay up to date.
func (c cache) put(files map[string][]byte) (dir string, err error) {
	h := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(h, "%q %d %s", name, len(files[name]), files[name])
	}
	dir = filepath.Join(string(c), fmt.Sprintf("%.12x.module", h.Sum(nil)))
	if touch(dir) == nil {
		return dir, nil
	}
	return dir, c.withFiles(files, func(temp string) error {
		if err := os.Rename(temp, dir); !errors.Is(err, fs.ErrExist) { // or another process was faster
			return err
		}
		return nil
	})
}

// withFiles calls use with a temporary directory that has some files.
func (c cache) withFiles(files map[string][]byte, use func(dir string) error) (err error) {
	if err := os.MkdirAll(string(c), 0o777); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(string(c), "unfinished-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	for name, data := range files {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, data, 0o666)); err != nil {
			return err
		}
	}
	return use(dir)
}

// readInto adds the files with some names in dir to a set of files, below a prefix.
func readInto(files map[string][]byte, prefix, dir string, names ...string) (err error) {
	for _, name := range names {
		if files[filepath.Join(prefix, name)], err = os.ReadFile(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
