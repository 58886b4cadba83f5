package shard

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"sync"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Format is the version of the store's layout and objects.
const Format = 2

const shardsDir = "shards"

// A Target is what a store belongs to.
type Target struct {
	Package string // import path; empty for Tests
	Target  string // FuzzXxx
}

// Tests is the target of ijongo test.
var Tests = Target{Target: "tests"}

func (t Target) String() string {
	if t == Tests {
		return "tests with seeds"
	}
	return t.Target + " of " + t.Package
}

// A header begins every object.
type header struct {
	Format int
	Target
	Writer string `json:",omitempty"` // the process, if it is known
}

// A pack is a batch of corpus entries.
type pack struct {
	header
	Entries [][]byte
}

// Files are contents by slash-separated relative path.
type Files map[string][]byte

type filesObject struct {
	header
	Files Files
}

// A kind is a directory of a shard, and the most bytes of JSON in one of its objects.
type kind struct {
	dir   string
	limit int64
}

var (
	stateKind = kind{"state", 1 << 20}
	packKind  = kind{"corpus", 8 << 20}
	filesKind = kind{"files", 64 << 20}
)

// A BadObject is an object that cannot be used, however often it is read.
type BadObject struct {
	Key string
	Err error
}

func (b *BadObject) Error() string { return b.Key + ": " + b.Err.Error() }

func (b *BadObject) Unwrap() error { return b.Err }

var (
	errFormat  = errors.New("use the ijongo that wrote it")
	errMissing = errors.New("the object is missing")
)

func isBad(err error) bool { return errors.As(err, new(*BadObject)) }

func prefix(i int) string { return fmt.Sprintf("%s/%04d", shardsDir, i) }

// keyParts matches a key: the shard, the kind, the order and the sum.
var keyParts = regexp.MustCompile(`^shards/([0-9]{4})/([a-z]+)/([0-9]{13})-([0-9a-f]{16})\.json\.gz$`)

func keyOf(i int, k kind, order int64, data []byte) string {
	return fmt.Sprintf("%s/%s/%013d-%s.json.gz", prefix(i), k.dir, order, corpus.Name(data))
}

func isKey(key string, k kind) bool {
	m := keyParts.FindStringSubmatch(key)
	return m != nil && m[2] == k.dir
}

// shardOf, orderOf and sumOf take a valid key apart.

func shardOf(key string) int {
	i, _ := strconv.Atoi(key[len(shardsDir)+1:][:4])
	return i
}

func orderOf(key string) int64 {
	order, _ := strconv.ParseInt(path.Base(key)[:13], 10, 64)
	return order
}

func sumOf(key string) string { return path.Base(key)[14:][:16] }

// list returns the keys of shard i's objects of one kind, oldest first.
func list(ctx context.Context, b bucket.Bucket, i int, k kind) (keys []string, err error) {
	dir := prefix(i) + "/" + k.dir
	names, err := b.List(ctx, dir)
	for _, name := range names {
		if key := dir + "/" + name; isKey(key, k) {
			keys = append(keys, key)
		}
	}
	return keys, err
}

// compressors are reused because each has a megabyte of tables.
var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// encode returns v as an object of kind k.
func encode(k kind, v any) ([]byte, error) {
	text, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	if int64(len(text)) > k.limit {
		return nil, fmt.Errorf("%w: %d bytes, the limit is %d", bucket.ErrTooLarge, len(text), k.limit)
	}
	var out bytes.Buffer
	w := compressors.Get().(*gzip.Writer)
	defer compressors.Put(w)
	w.Reset(&out)
	_, err = w.Write(text)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// An object is a pointer to a record that begins with a header.
type object interface{ head() header }

func (h *header) head() header { return *h }

// get reads an object into v, and returns its size in the store.
func get(ctx context.Context, b bucket.Bucket, key string, k kind, v object) (size int64, err error) {
	data, err := b.Get(ctx, key, k.limit)
	if err != nil && !errors.Is(err, bucket.ErrTooLarge) {
		return 0, err
	}
	if err == nil {
		err = decode(data, sumOf(key), k, v)
	}
	if err != nil {
		return int64(len(data)), &BadObject{key, err}
	}
	return int64(len(data)), nil
}

func decode(data []byte, sum string, k kind, v object) error {
	if corpus.Name(data) != sum {
		return errors.New("the content does not match the name")
	}
	r, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return err
	}
	text, err := bucket.ReadAll(r, k.limit)
	if err != nil {
		return err
	}
	if text, err = migrate.StoreObject(text); err != nil {
		return err
	}
	err = json.Unmarshal(text, v)
	if format := v.head().Format; format > Format || format < Format && err == nil {
		return fmt.Errorf("format %d, this ijongo reads 1 to %d (%w)", format, Format, errFormat)
	}
	return err
}

// belongs returns an error if the object is of another target.
func (h *header) belongs(key string, t Target) error {
	if h.Target != t {
		return &BadObject{key, fmt.Errorf("belongs to %v, not to %v", h.Target, t)}
	}
	return nil
}

// readPack returns the entries of a pack, and its size in the store.
func readPack(ctx context.Context, b bucket.Bucket, key string, t Target) (entries [][]byte, size int64, err error) {
	var p pack
	size, err = get(ctx, b, key, packKind, &p)
	if err := cmp.Or(err, p.belongs(key, t)); err != nil {
		return nil, size, err
	}
	if len(p.Entries) > packEntries {
		return nil, size, &BadObject{key, fmt.Errorf("%d entries, the limit is %d", len(p.Entries), packEntries)}
	}
	for _, e := range p.Entries {
		if len(e) > wire.MaxInput {
			return nil, size, &BadObject{key, fmt.Errorf("an entry is %w", corpus.ErrTooLong)}
		}
	}
	return p.Entries, size, nil
}

// MaxFiles is the most files in an object.
const MaxFiles = 20_000

// IsFileName reports whether Files may have that path, which cannot leave its directory.
func IsFileName(name string) bool { return fileName.MatchString(name) }

var fileName = regexp.MustCompile(`^(\w[\w.+-]{0,127}/){0,2}\w[\w.+-]{0,127}$`)

func readFiles(ctx context.Context, b bucket.Bucket, key string, t Target) (Files, error) {
	var o filesObject
	_, err := get(ctx, b, key, filesKind, &o)
	if err := cmp.Or(err, o.belongs(key, t)); err != nil {
		return nil, err
	}
	if len(o.Files) > MaxFiles {
		return nil, &BadObject{key, fmt.Errorf("%d files, the limit is %d", len(o.Files), MaxFiles)}
	}
	for name := range o.Files {
		if !IsFileName(name) {
			return nil, &BadObject{key, fmt.Errorf("invalid file name %q", name)}
		}
	}
	return o.Files, nil
}

// gone reports whether an object has been deleted since it was named.
func gone(err error) bool { return errors.Is(err, fs.ErrNotExist) }
