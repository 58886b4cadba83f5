package mirror

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// resultFile has the result that the directory mirrors.
const resultFile = "shards.json"

// A Mirror is a campaign directory that is filled from a store.
type Mirror struct {
	Dir    string
	Result *shard.Result

	mu  sync.Mutex
	Bad []error // what was left out
}

// leaveOut records a bad object and returns nil for it.
func (m *Mirror) leaveOut(err error) error {
	if _, bad := errors.AsType[*shard.BadObject](err); !bad {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.Bad = append(m.Bad, err)
	return nil
}

func badFile(what string, err error) error { return &shard.BadObject{Key: what, Err: err} }

// Describe writes campaign.json, for the package in pkgDir.
func (m *Mirror) Describe(ctx context.Context, pkgDir string) error {
	for i := range m.Result.Shards {
		s := &m.Result.Shards[i]
		report, err := m.Result.Report(ctx, s)
		var info folder.Info
		if report != nil {
			if info, err = m.info(report); err != nil {
				err = badFile(fmt.Sprintf("%s of shard %d", infoFile, s.Index), err)
			}
		}
		if report != nil && err == nil {
			relocate(&info, pkgDir)
			return errors.Join(wholefile.WriteJSON(filepath.Join(m.Dir, infoFile), info), wholefile.WriteJSON(filepath.Join(m.Dir, resultFile), m.Result))
		}
		if err := m.leaveOut(err); err != nil {
			return err
		}
	}
	return errors.Join(append(m.Bad, errors.New("no shard of this job has stored a report"))...)
}

// relocate makes the paths of a report, which are relative to its package, those of the package in dir.
func relocate(info *folder.Info, dir string) {
	for i, file := range info.Annotations {
		info.Annotations[i] = filepath.Join(dir, file)
	}
	if info.Dictionary != "" {
		info.Dictionary = filepath.Join(dir, info.Dictionary)
	}
	if revision.IsPatch(info.Changed) {
		info.Changed = filepath.Join(dir, info.Changed)
	}
	info.Dir = dir
}

func (m *Mirror) info(report shard.Files) (info folder.Info, err error) {
	if err := json.Unmarshal(report[infoFile], &info); err != nil {
		return info, err
	}
	if (shard.Target{Package: info.Package, Target: info.Target}) != m.Result.Target {
		return info, fmt.Errorf("belongs to %s of %s", info.Target, info.Package)
	}
	// These become arguments of go and git, and the tags part of GOFLAGS.
	words := slices.Concat([]string{info.Changed, info.Tags}, info.With, strings.Split(info.Instrument, ","))
	if slices.ContainsFunc(words, isFlag) || strings.ContainsFunc(info.Tags, unicode.IsSpace) {
		return info, errors.New("a setting looks like a flag")
	}
	return info, nil
}

func isFlag(word string) bool { return strings.HasPrefix(word, "-") }

// ResultOf returns the result that a directory mirrors, or nil for any other directory.
func ResultOf(dir string) (*shard.Result, error) {
	r := new(shard.Result)
	if err := wholefile.ReadJSON(filepath.Join(dir, resultFile), r, "delete it"); err != nil {
		return nil, wholefile.IgnoreMissing(err)
	}
	return r, nil
}

// remove removes the entries of the directory whose names begin with prefix.
func (m *Mirror) remove(prefix string) error {
	entries, err := os.ReadDir(m.Dir)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), prefix) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(m.Dir, e.Name())))
		}
	}
	return err
}

// each calls f for the numbers below n, several at once.
func (m *Mirror) each(ctx context.Context, n int, f func(context.Context, int) error) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(shard.Readers)
	for i := range n {
		g.Go(func() error {
			defer fatal.OnPanic()
			return m.leaveOut(f(ctx, i))
		})
	}
	return g.Wait()
}

// Coverage replaces the coverage with that of the job's shards, and returns the directories
// that have a profile.
func (m *Mirror) Coverage(ctx context.Context) (homes []string, err error) {
	const prefix = "shard-"
	if err := m.remove(prefix); err != nil {
		return nil, err
	}
	homes = make([]string, len(m.Result.Shards))
	err = m.each(ctx, len(homes), func(ctx context.Context, i int) error {
		report, err := m.Result.Report(ctx, &m.Result.Shards[i])
		if report[cover.FileName] == nil {
			return err
		}
		if err := checkCoverage(report); err != nil {
			return badFile(fmt.Sprint("shard ", i+1), err)
		}
		homes[i] = filepath.Join(m.Dir, fmt.Sprint(prefix, i+1))
		return writeCoverage(homes[i], report)
	})
	return slices.DeleteFunc(homes, func(home string) bool { return home == "" }), err
}

// Failures replaces the failures.
func (m *Mirror) Failures(ctx context.Context, list []*shard.Failure) error {
	if err := m.remove(failuresDir); err != nil {
		return err
	}
	return m.each(ctx, len(list), func(ctx context.Context, i int) error {
		_, err := m.Failure(ctx, list[i])
		return err
	})
}

// Failure writes one failure, and returns its directory.
func (m *Mirror) Failure(ctx context.Context, f *shard.Failure) (string, error) {
	files, err := m.Result.Files(ctx, f)
	if err != nil {
		return "", err
	}
	dir := filepath.Join(m.Dir, failuresDir, f.Name)
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return "", err
	}
	for name, data := range files {
		if strings.Contains(name, "/") {
			continue
		}
		if err := wholefile.Write(filepath.Join(dir, name), data, 0o644); err != nil {
			return "", err
		}
	}
	if err := checkFailure(dir, f.Name); err != nil {
		return "", errors.Join(badFile("failure "+f.Name, err), os.RemoveAll(dir))
	}
	return dir, nil
}

func checkFailure(dir, name string) error {
	f, err := folder.LoadFailure(dir)
	switch {
	case err != nil:
		return err
	case len(f.Damaged) > 0:
		return f.Damaged[0]
	case f.Name != name:
		return fmt.Errorf("it calls itself %q", f.Name)
	case isFlag(f.Changed):
		return errors.New("a setting looks like a flag")
	}
	return nil
}

// Corpus replaces the corpus with that of all shards, also those of earlier jobs.
func (m *Mirror) Corpus(ctx context.Context) error {
	if err := m.remove(shard.ImportQueue); err != nil {
		return err
	}
	queue, err := corpus.OpenQueue(m.Dir, shard.ImportQueue)
	if err != nil {
		return err
	}
	present, members := make(map[string]bool), m.Result.Members()
	add := func(entry []byte) (err error) {
		name := corpus.Name(entry)
		m.mu.Lock()
		defer m.mu.Unlock()
		if !present[name] {
			present[name] = true
			_, err = queue.Add(entry)
		}
		return err
	}
	return m.each(ctx, len(members), func(ctx context.Context, i int) error {
		bad, err := m.Result.Corpus(ctx, members[i], add)
		m.mu.Lock()
		defer m.mu.Unlock()
		m.Bad = append(m.Bad, bad...)
		return err
	})
}
