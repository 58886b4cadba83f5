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

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A cache is the directory with the stored plans and their files. [wholefile.Cache] trims it.
type cache string

func openCache(env goenv.Env) (cache, error) {
	dir, err := env.CacheDir()
	return cache(filepath.Join(dir, "ijongo", "builds")), err
}

// recordFormat is a part of the name of each record. Raise it when the same files get another plan.
const recordFormat = 1

// A record is a stored plan, with the inputs from which it was made.
type record struct {
	Plan
	Files []string // inputs that are compared by their contents
	Dirs  []string // inputs whose files are compared by size and time, because a vendor directory takes long to read
	Made  []string // the directories in the cache that the plan needs
	Stamp string   // the hash of the inputs when the plan was made
}

// stamp returns a hash of the record's inputs as they are now, and the time of their last change.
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

// isCurrent reports whether the inputs are unchanged, and the plan's directories still exist. It marks them as used.
func (r *record) isCurrent() bool {
	stamp, _ := r.stamp()
	return stamp == r.Stamp && !slices.ContainsFunc(r.Made, func(dir string) bool { return touch(dir) != nil })
}

// touch keeps a directory from being trimmed.
func touch(dir string) error { return os.Chtimes(dir, time.Time{}, time.Now()) }

// plan returns the plan that is stored under key. If there is no current plan, it calls build and stores the result.
func (c cache) plan(key string, build func() (*record, error)) (Plan, error) {
	name := filepath.Join(string(c), fmt.Sprintf("%.12x.plan%d", sha256.Sum256([]byte(key)), recordFormat))
	var stored record
	text, err := os.ReadFile(name)
	if err == nil && json.Unmarshal(text, &stored) == nil && stored.isCurrent() {
		return stored.Plan, nil
	}
	began := time.Now()
	r, err := build()
	if err != nil {
		return Plan{}, err
	}
	r.Dirs = ordered.Distinct(r.Dirs)
	stamp, lastChange := r.stamp()
	r.Stamp = stamp
	text, err = json.Marshal(r)
	// If an input changed while the plan was being made, the plan may be outdated already, and is not stored.
	if err == nil && lastChange.Before(began) {
		_ = wholefile.Cache(name, text) // after an error the next command makes the plan again
	}
	return r.Plan, err
}

// put stores the files in a directory of the cache. Equal files get the same directory, so that builds stay up to date.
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
		err := os.Rename(temp, dir)
		if errors.Is(err, fs.ErrExist) { // another process has stored the same files
			return nil
		}
		return err
	})
}

// withFiles writes the files to a temporary directory, calls use, and removes the directory.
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
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, data, 0o666))
		if err != nil {
			return err
		}
	}
	return use(dir)
}

// readInto reads the named files of dir, and adds each to files under the key prefix/name.
func readInto(files map[string][]byte, prefix, dir string, names ...string) (err error) {
	for _, name := range names {
		files[filepath.Join(prefix, name)], err = os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
	}
	return nil
}
