package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
)

// A Bucket holds objects. It is safe for concurrent use.
type Bucket interface {
	// Get reads an object of at most limit bytes. A missing one is [io/fs.ErrNotExist].
	Get(ctx context.Context, key string, limit int64) ([]byte, error)
	// Put writes an object.
	Put(ctx context.Context, key string, data []byte) error
	// Create is like Put, but returns [io/fs.ErrExist] if the key is taken.
	Create(ctx context.Context, key string, data []byte) error
	// Delete removes an object, if it exists.
	Delete(ctx context.Context, key string) error
	// List returns the sorted names of the objects and directories directly below dir.
	List(ctx context.Context, dir string) ([]string, error)
	// String returns a URL that is safe to print.
	String() string
}

// MaxList is the most names in a listing.
const MaxList = 100_000

var (
	// ErrRefused means that trying again will not help.
	ErrRefused = errors.New("the store refuses access")
	// ErrFull means that a write finds no space. Waiting seldom helps, but reads work.
	ErrFull = errors.New("the store is full")
	// ErrTooLarge means that an object or a listing exceeds its limit.
	ErrTooLarge = errors.New("too large")
)

// ReadAll reads r, which may have at most limit bytes.
func ReadAll(r io.Reader, limit int64) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, limit+1))
	if err == nil && int64(len(data)) > limit {
		return nil, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
	}
	return data, err
}

var scheme = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9+]*://`)

// IsURL reports whether an argument names a store and not a file.
func IsURL(arg string) bool { return scheme.MatchString(arg) }
