package slot

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// Name is the name of a directory with slots.
const Name = "slots"

const (
	ownerFile    = "owner"
	mostPerOwner = 8
)

// A Store is the absolute path of a directory with slots.
type Store string

// InCache returns the store of this user.
func InCache(ctx context.Context) (Store, error) {
	cache, err := goenv.From(ctx).CacheDir()
	if err != nil {
		return "", err
	}
	dir, err := filepath.Abs(filepath.Join(cache, "ijongo", Name))
	return Store(dir), err
}

func digest(text string) string { return fmt.Sprintf("%.6x", sha256.Sum256([]byte(text))) }

// Take leases a slot for writing. It may have the files of an earlier build. The paths of slots are equally long.
func (s Store) Take(owner, purpose string) (*lease.Lease, error) {
	for n := 0; ; n++ {
		dir := filepath.Join(string(s), fmt.Sprintf("%s-%s-%03d", digest(owner), digest(purpose), n))
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return nil, err
		}
		l, err := lease.Take(dir)
		isOfOtherUser := errors.Is(err, fs.ErrPermission) && Owner(dir) != "" // for example, made with sudo
		if errors.Is(err, lease.ErrBusy) || isOfOtherUser {
			continue
		}
		if err != nil {
			return nil, err
		}
		if err := os.WriteFile(filepath.Join(dir, ownerFile), []byte(owner), 0o666); err != nil {
			l.Release()
			return nil, err
		}
		l.Touch()
		return l, nil
	}
}

// Of returns the slots of an owner, starting with the most recently used.
func (s Store) Of(owner string) []string { return s.list(digest(owner)) }

// All is like [Store.Of] for all owners.
func (s Store) All() []string { return s.list("") }

func (s Store) list(prefix string) (dirs []string) {
	entries, _ := os.ReadDir(string(s)) // there may be none yet
	used := map[string]time.Time{}
	for _, e := range entries {
		if e.IsDir() && strings.HasPrefix(e.Name(), prefix) {
			dir := filepath.Join(string(s), e.Name())
			used[dir] = lease.LastUse(dir)
			dirs = append(dirs, dir)
		}
	}
	slices.SortStableFunc(dirs, func(a, b string) int { return used[b].Compare(used[a]) })
	return dirs
}

// Owner returns the owner of a slot, or "" if dir is not a slot.
func Owner(dir string) string {
	if filepath.Base(filepath.Dir(dir)) != Name {
		return ""
	}
	text, _ := os.ReadFile(filepath.Join(dir, ownerFile)) // after an error the digest does not match
	if !strings.HasPrefix(filepath.Base(dir), digest(string(text))) {
		return ""
	}
	return string(text)
}

// Stale returns the slots that were last used before the given time, or whose owner is gone. It also returns an
// owner's slots beyond the latest mostPerOwner, once they have been idle for a day. Without that delay, a test whose
// scenarios need many builds would repeat them every time.
func (s Store) Stale(before time.Time) (dirs []string) {
	count := map[string]int{}
	for _, dir := range s.All() {
		owner := Owner(dir)
		count[owner]++
		_, err := os.Stat(owner)
		used := lease.LastUse(dir)
		isOrphan := owner != "" && errors.Is(err, fs.ErrNotExist)
		isSpare := count[owner] > mostPerOwner && time.Since(used) > 24*time.Hour
		if isOrphan || isSpare || used.Before(before) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// Link replaces a file or a tree by a symbolic link to something in a slot.
func Link(target, name string) error {
	if now, err := os.Readlink(name); err == nil && now == target {
		return nil
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.RemoveAll(name)); err != nil {
		return err
	}
	return os.Symlink(target, name)
}
