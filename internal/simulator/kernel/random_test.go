//go:build linux

package kernel

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
)

// A session does random things with files, by one kernel.
type session struct {
	call func(trap uintptr, args ...any) (int, error)
	dir  string
}

// do makes the call that r draws and returns what came of it.
func (s session) do(r *rand.Rand) string {
	name := func() string {
		elements := []string{"a", "b", "c", "old", "old/a", "old/b", "b/a", "b/c", "c/../a", "old/../a"}
		return s.dir + "/" + elements[r.IntN(len(elements))]
	}
	call := func(what string, trap uintptr, args ...any) string {
		_, err := s.call(trap, args...)
		return strings.ReplaceAll(fmt.Sprint(what, args, err), s.dir, "")
	}
	switch r.IntN(10) {
	case 0, 1:
		flags := []int{0, syscall.O_EXCL, syscall.O_TRUNC, syscall.O_APPEND, syscall.O_NOFOLLOW}[r.IntN(5)]
		file, text := name(), make([]byte, r.IntN(3))
		fd, err := s.call(syscall.SYS_OPENAT, cwd, file, syscall.O_CREAT|syscall.O_WRONLY|flags, 0o600)
		if err == nil && len(text) > 0 {
			_, err = s.call(syscall.SYS_WRITE, fd, text, len(text))
		}
		if err == nil {
			_, err = s.call(syscall.SYS_CLOSE, fd)
		}
		return fmt.Sprint("write ", flags, len(text), file[len(s.dir):], err)
	case 2:
		return call("mkdir", syscall.SYS_MKDIRAT, cwd, name(), 0o700)
	case 3:
		return call("unlink", syscall.SYS_UNLINKAT, cwd, name(), 0)
	case 4:
		return call("rmdir", syscall.SYS_UNLINKAT, cwd, name(), removeDir)
	case 5, 6:
		return call("rename", syscall.SYS_RENAMEAT, cwd, name(), cwd, name())
	case 7:
		return call("link", syscall.SYS_LINKAT, cwd, name(), cwd, name(), 0)
	case 8:
		return call("symlink", syscall.SYS_SYMLINKAT, []string{"a", "old", "../b", "c/a", s.dir + "/b"}[r.IntN(5)], cwd, name())
	}
	return call("truncate", syscall.SYS_TRUNCATE, name(), r.IntN(4))
}

// tree is what a program finds below a folder.
func (s session) tree(t *testing.T, dir string) (all []string) {
	fd, err := s.call(syscall.SYS_OPENAT, cwd, dir, syscall.O_DIRECTORY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer s.call(syscall.SYS_CLOSE, fd)
	var list []byte
	for b, n := make([]byte, 1<<16), 1; n > 0; list = append(list, b[:n]...) { // a signal may interrupt it
		if n, err = s.call(syscall.SYS_GETDENTS64, fd, b, len(b)); err != nil {
			t.Fatal(err)
		}
	}
	for b := list; len(b) > 0; b = b[b[16]:] {
		name := dir + "/" + entryName(b)
		if strings.HasSuffix(name, "/.") || strings.HasSuffix(name, "/..") {
			continue
		}
		st := new(syscall.Stat_t)
		if _, err := s.call(sysFstatat, cwd, name, st, atSymlinkNofollow); err != nil {
			t.Fatal(name, err)
		}
		entry := fmt.Sprintf("%s %o", name[len(s.dir)+1:], st.Mode)
		switch st.Mode & syscall.S_IFMT {
		case syscall.S_IFDIR:
			all = append(all, s.tree(t, name)...)
		case syscall.S_IFREG:
			entry += fmt.Sprint(" ", st.Size)
		}
		all = append(all, entry)
	}
	slices.Sort(all)
	return all
}

// plain makes calls as they are.
func plain(trap uintptr, args ...any) (int, error) { return call(nil, trap, args...) }

// TestLikeReal does random things to real files, and to the same files by way of a
// machine with a folder of its own: there is no difference, but that folders which
// are not its own cannot be renamed.
func TestLikeReal(t *testing.T) {
	for seed := range uint64(40) {
		synctest.Test(t, func(t *testing.T) {
			own := t.TempDir()
			k := boot(t, own)
			here := session{plain, realFiles(t)}
			there := session{func(trap uintptr, args ...any) (int, error) { return call(k, trap, args...) }, realFiles(t)}
			untouched := session{plain, there.dir}.tree(t, there.dir)
			var log []string
			for step := range uint64(40) {
				did := there.do(rand.New(rand.NewPCG(seed, step)))
				if log = append(log, did); strings.HasSuffix(did, syscall.EXDEV.Error()) {
					continue
				}
				if want := here.do(rand.New(rand.NewPCG(seed, step))); did != want && !bothWrong(did, want) {
					t.Fatalf("seed %d: %s\nwant %s\nafter %s", seed, did, want, strings.Join(log, "\n      "))
				}
				if step%10 == 9 {
					end(k)
					k = boot(t, own)
				}
				if got, want := there.tree(t, there.dir), here.tree(t, here.dir); !slices.Equal(got, want) {
					t.Fatalf("seed %d: %q\nwant %q\nafter %s", seed, got, want, strings.Join(log, "\n      "))
				}
			}
			end(k)
			check(t, "real files", session{plain, there.dir}.tree(t, there.dir), untouched)
		})
	}
}

// bothWrong reports whether two calls with two names have failed: if both names are
// wrong, either may be what is said.
func bothWrong(got, want string) bool {
	return (strings.HasPrefix(got, "rename") || strings.HasPrefix(got, "link")) &&
		!strings.HasSuffix(got, "<nil>") && !strings.HasSuffix(want, "<nil>")
}

// TestRandomPowerCut does random things, of which some are synced. After a power cut
// the names are those that were there at some moment since then.
func TestRandomPowerCut(t *testing.T) {
	for seed := range uint64(60) {
		synctest.Test(t, func(t *testing.T) {
			own := t.TempDir()
			k := boot(t, own)
			s := session{func(trap uintptr, args ...any) (int, error) { return call(k, trap, args...) }, realFiles(t)}
			names := func() string {
				all := s.tree(t, s.dir)
				for i := range all {
					all[i], _, _ = strings.Cut(all[i], " ")
				}
				return strings.Join(all, " ")
			}
			r := rand.New(rand.NewPCG(seed, 0))
			since := []string{names()}
			var log []string
			for range 1 + r.IntN(40) {
				if log = append(log, s.do(r)); r.IntN(20) == 0 {
					if _, err := call(k, syscall.SYS_SYNC); err != nil {
						t.Fatal(err)
					}
					since, log = nil, append(log, "sync")
				}
				since = append(since, names())
			}
			k.PowerCut(seed)
			end(k)
			k = boot(t, own)
			if got := names(); !slices.Contains(since, got) {
				t.Errorf("seed %d: %s\nwant one of\n%s\nafter %s", seed, got, strings.Join(since, "\n"), strings.Join(log, "\n      "))
			}
			end(k)
			left, err := os.ReadDir(filepath.Join(own, "lost"))
			if check(t, "lost files", len(left), 0); err != nil {
				t.Fatal(err)
			}
		})
	}
}
