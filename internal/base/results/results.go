// Package results makes and locks the directories for what is built and found.
package results

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/internal/base/posix"
)

// Home is the directory beside the user's code that has all others, unless -dir names one.
const Home = ".ijongo"

// HintsFile is the sidecar that ijongo init writes beside a harness.
const HintsFile = "suggested.ijon"

// Make makes a directory. If it is in Home, git will ignore that.
func Make(dir string) error {
	err := os.MkdirAll(dir, 0o755)
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) {
		return fmt.Errorf("%w (write -dir DIR to keep the results elsewhere)", err)
	}
	if err != nil {
		return err
	}
	above, _, inside := strings.Cut(filepath.ToSlash(dir)+"/", "/"+Home+"/")
	if !inside {
		return nil
	}
	file, err := os.OpenFile(filepath.Join(above, Home, ".gitignore"), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil // it may be the user's
	}
	if err != nil {
		return err
	}
	_, err = file.WriteString("*\n")
	return errors.Join(err, file.Close())
}

// replaced has what searches, tests and mutants overwrite or remove in their directories.
var replaced = []string{
	".afl", "baseline", "build", "copy", "coverage", "coverage.json", "judged", "kept", "passed", "raw", "stats.jsonl", "suspects",
}

// Claim returns an error if results in dir, or in its subdirectory name, could replace files of the user. That is so if
// ijongo has not worked there yet, and one of the names that it needs is in use. Other files may stay, such as a log.
func Claim(dir, name string) error {
	isCampaign := func(dir string) bool { return hasContent(filepath.Join(dir, "campaign.json")) }
	if isCampaign(dir) || strings.Contains(filepath.ToSlash(dir), "/"+Home+"/") {
		return nil
	}
	for _, home := range []string{dir, filepath.Join(dir, name)} {
		if lock, err := os.Lstat(filepath.Join(home, LockFile)); err == nil && lock.Mode().IsRegular() && lock.Size() == 0 {
			continue
		}
		for _, entry := range replaced {
			if path := filepath.Join(home, entry); hasContent(path) && !(entry == "baseline" && isCampaign(path)) {
				return fmt.Errorf("%s is not from ijongo, which needs that name for its results (name a new or empty directory)", path)
			}
		}
	}
	return nil
}

// hasContent reports whether a path is anything but missing, or an empty directory.
func hasContent(path string) bool {
	entries, err := os.ReadDir(path)
	_, missing := os.Lstat(path)
	return missing == nil && (err != nil || len(entries) > 0)
}

// LockFile is the file that [Lock] locks.
const LockFile = "lock"

// Lock keeps other processes out of a directory until the file is closed. If one is there, the
// error wraps busy. The kernel releases the lock when its process ends, so none is ever stale.
func Lock(dir string, busy error) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, LockFile), os.O_RDWR|os.O_CREATE, 0o666)
	if err != nil {
		return nil, err
	}
	err = posix.Flock(f, posix.Exclusive|posix.NoWait)
	if err == nil {
		return f, nil
	}
	f.Close() // nothing was written
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return nil, fmt.Errorf("%s: %w", dir, busy)
	}
	return nil, fmt.Errorf("lock %s: %w", f.Name(), err)
}
