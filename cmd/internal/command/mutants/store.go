package mutants

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"

	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// Format is the version of verdicts, baselines and reports.
const Format = 1

// A Store keeps the verdicts: a directory, or the bucket that shards share. A missing object is [fs.ErrNotExist].
type Store interface {
	Get(ctx context.Context, key string, limit int64) ([]byte, error)
	Put(ctx context.Context, key string, data []byte) error
	Delete(ctx context.Context, key string) error
	List(ctx context.Context, dir string) ([]string, error)
	String() string
}

// A store is the part of a Store for one program, harness and seed.
type store struct {
	Store
	dir string
}

// key names all that a verdict depends on. It has no path of this machine, so shards agree on it.
func (s *Session) key() (string, error) {
	h, i := sha256.New(), &s.Target.Info
	fmt.Fprintf(h, "%q %q %q %d %d\n", s.Version, s.Target.Name, s.Config.Code, s.Seed, s.Execs)
	fmt.Fprintf(h, "%q %q %q %q %q %v %v %v\n", i.Set, i.Env, i.Passes, i.Date, i.Tags, i.Race, i.Timeout, i.MemLimit)
	fmt.Fprintln(h, s.desc.Seeds, s.inputs, s.desc.Counters)
	for _, m := range s.Binary.Manifest.Mutants {
		fmt.Fprintln(h, m.Name)
	}
	err := addTestdata(h, s.Target.Package.Dir)
	return fmt.Sprintf("mutants/%.8x", h.Sum(nil)), err
}

// addTestdata hashes the files that a harness may read, such as the configuration of its servers.
func addTestdata(h io.Writer, dir string) error {
	files := os.DirFS(dir)
	return fs.WalkDir(files, "testdata", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() || name == HarmlessFile {
			return wholefile.IgnoreMissing(err)
		}
		data, err := fs.ReadFile(files, name)
		fmt.Fprintf(h, "%q %x\n", name, sha256.Sum256(data))
		return err
	})
}

// clear deletes the baseline and all verdicts.
func (s *store) clear(ctx context.Context) error {
	names, err := s.List(ctx, s.dir)
	for _, name := range names {
		err = errors.Join(err, s.Delete(ctx, path.Join(s.dir, name)))
	}
	return err
}

const baselineName = "baseline.json"

// verdictName is a hash, since a function's name may have letters that a store does not take.
func verdictName(mutant string) string {
	return fmt.Sprintf("%.8x.json", sha256.Sum256([]byte(mutant)))
}

func (s *store) verdict(ctx context.Context, mutant string) (*Verdict, error) {
	return get[Verdict](ctx, s, verdictName(mutant))
}

func (s *store) baseline(ctx context.Context) (*baseline, error) {
	return get[baseline](ctx, s, baselineName)
}

// An object is what the store has under a name.
type object[T any] struct {
	Format int
	Value  *T
}

// mostBytes bounds an object. A baseline has the inputs of many runs.
const mostBytes = 1 << 30

// get returns nil if the store has no such object.
func get[T any](ctx context.Context, s *store, name string) (*T, error) {
	key := path.Join(s.dir, name)
	data, err := s.Get(ctx, key, mostBytes)
	if err != nil {
		return nil, wholefile.IgnoreMissing(err)
	}
	var o object[T]
	switch err := json.Unmarshal(data, &o); {
	case o.Format > Format:
		return nil, fmt.Errorf("%s/%s: format %d, this ijongo reads up to %d (upgrade ijongo)", s, key, o.Format, Format)
	case err != nil || o.Value == nil:
		return nil, fmt.Errorf("%s/%s is damaged (delete it; the command makes it again)", s, key)
	}
	return o.Value, nil
}

func (s *store) put(ctx context.Context, name string, value any) error {
	data, err := json.Marshal(object[any]{Format, &value})
	if err != nil {
		return err
	}
	return s.Put(ctx, path.Join(s.dir, name), append(data, '\n'))
}
