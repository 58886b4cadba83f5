//go:build linux

package kernel

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
)

// pathCalls are all calls of Linux that take the name of a file, with arguments that change
// the most. DIR and NAME stand for the file, PATH for both in one, and NEW for a free name.
// Those without arguments must be refused.
var pathCalls = map[string][][]any{
	"open":    {{"PATH", overwrite, 0o600}, {"PATH", syscall.O_RDONLY | syscall.O_TRUNC}},
	"creat":   {{"PATH", 0o600}},
	"openat":  {{"DIR", "NAME", overwrite, 0o600}, {"DIR", "NAME", tmpFile | syscall.O_DIRECTORY | syscall.O_RDWR, 0o600}},
	"mkdir":   {{"PATH", 0o700}},
	"mkdirat": {{"DIR", "NAME", 0o700}},
	"mknod":   {{"PATH", syscall.S_IFIFO | 0o600}},
	"mknodat": {{"DIR", "NAME", syscall.S_IFREG | 0o600}},

	"rmdir":     {{"PATH"}},
	"unlink":    {{"PATH"}},
	"unlinkat":  {{"DIR", "NAME", 0}, {"DIR", "NAME", removeDir}},
	"rename":    {{"PATH", "NEW"}, {"OWN", "PATH"}, {"PATH", "SHARED"}},
	"renameat":  {{"DIR", "NAME", cwd, "NEW"}, {cwd, "OWN", "DIR", "NAME"}},
	"renameat2": {{"DIR", "NAME", cwd, "NEW", renameNoReplace}, {cwd, "OWN", "DIR", "NAME", renameExchange}},
	"link":      {{"PATH", "NEW"}, {"OWN", "PATH"}, {"PATH", "SHARED"}},
	"linkat":    {{"DIR", "NAME", cwd, "NEW", atSymlinkFollow}, {cwd, "OWN", "DIR", "NAME", 0}},
	"symlink":   {{"x", "PATH"}},
	"symlinkat": {{"x", "DIR", "NAME"}},
	"truncate":  {{"PATH", 1}},

	"chmod":        {{"PATH", 0o711}},
	"fchmodat":     {{"DIR", "NAME", 0o711}},
	"fchmodat2":    {{"DIR", "NAME", 0o711, atSymlinkNofollow}},
	"chown":        {{"PATH", -1, -1}},
	"lchown":       {{"PATH", -1, -1}},
	"fchownat":     {{"DIR", "NAME", -1, -1, 0}},
	"utime":        {{"PATH", int64s(1, 2)}},
	"utimes":       {{"PATH", timespecs(1, 2)}},
	"futimesat":    {{"DIR", "NAME", timespecs(1, 2)}},
	"utimensat":    {{"DIR", "NAME", timespecs(1, 2), 0}, {"DIR", "NAME", 0, atSymlinkNofollow}},
	"setxattr":     {{"PATH", "user.new", "v", 1, 0}},
	"lsetxattr":    {{"PATH", "user.new", "v", 1, 0}},
	"removexattr":  {{"PATH", "user.old"}},
	"lremovexattr": {{"PATH", "user.old"}},

	"stat":              {{"PATH", "BUFFER"}},
	"lstat":             {{"PATH", "BUFFER"}},
	"newfstatat":        {{"DIR", "NAME", "BUFFER", 0}},
	"statx":             {{"DIR", "NAME", 0, 0x7ff, "BUFFER"}},
	"statfs":            {{"PATH", "BUFFER"}},
	"access":            {{"PATH", mayWrite}},
	"faccessat":         {{"DIR", "NAME", mayWrite}},
	"faccessat2":        {{"DIR", "NAME", mayWrite, 0}},
	"readlink":          {{"PATH", "BUFFER", 100}},
	"readlinkat":        {{"DIR", "NAME", "BUFFER", 100}},
	"getxattr":          {{"PATH", "user.old", "BUFFER", 100}},
	"lgetxattr":         {{"PATH", "user.old", "BUFFER", 100}},
	"listxattr":         {{"PATH", "BUFFER", 100}},
	"llistxattr":        {{"PATH", "BUFFER", 100}},
	"chdir":             {{"PATH"}},
	"inotify_add_watch": {{"INOTIFY", "PATH", syscall.IN_ALL_EVENTS}},
	"bind":              {{"SOCKET", "ADDRESS", syscall.SizeofSockaddrUnix}},

	"acct": nil, "chroot": nil, "execve": nil, "execveat": nil, "fanotify_mark": nil, "file_getattr": nil, "file_setattr": nil,
	"fsconfig": nil, "fspick": nil, "getxattrat": nil, "io_uring_setup": nil, "listxattrat": nil, "mount": nil, "mount_setattr": nil,
	"move_mount": nil, "mq_open": nil, "mq_unlink": nil, "name_to_handle_at": nil, "open_by_handle_at": nil, "open_tree": nil,
	"open_tree_attr": nil, "openat2": nil, "pivot_root": nil, "quotactl": nil, "removexattrat": nil, "setxattrat": nil,
	"swapoff": nil, "swapon": nil, "umount2": nil, "uselib": nil,
}

const overwrite = syscall.O_CREAT | syscall.O_WRONLY | syscall.O_TRUNC

// openFileCalls change a file by a descriptor, FD, which need not be open for writing.
var openFileCalls = map[string][][]any{
	"fchmod":       {{"FD", 0o711}},
	"fchmodat2":    {{"FD", "", 0o711, atEmptyPath}},
	"fchown":       {{"FD", -1, -1}},
	"fchownat":     {{"FD", "", -1, -1, atEmptyPath}},
	"utimensat":    {{"FD", 0, timespecs(1, 2), 0}, {"FD", "", 0, atEmptyPath}},
	"futimesat":    {{"FD", 0, 0}},
	"fsetxattr":    {{"FD", "user.new", "v", 1, 0}},
	"fremovexattr": {{"FD", "user.old"}},
	"linkat":       {{"FD", "", cwd, "NEW", atEmptyPath}},
}

// A scratch is a real directory, and a machine that tries to change it.
type scratch struct {
	*testing.T
	k           *Kernel
	dir, shared string
}

// spellings are ways to name an entry of the real directory, which is the working directory.
var spellings = map[string]func(s scratch, entry string) (dir int, name string){
	"absolute":       func(s scratch, e string) (int, string) { return cwd, s.dir + "/" + e },
	"relative":       func(s scratch, e string) (int, string) { return cwd, e },
	"descriptor":     func(s scratch, e string) (int, string) { return s.open(s.dir), e },
	"/proc/self/cwd": func(s scratch, e string) (int, string) { return cwd, "/proc/self/cwd/" + e },
	"/proc/PID/root": func(s scratch, e string) (int, string) { return cwd, "/proc/1000/root" + s.dir + "/" + e },
	"/proc/..":       func(s scratch, e string) (int, string) { return cwd, "/proc/.." + s.dir + "/" + e },
	"/dev/fd":        func(s scratch, e string) (int, string) { return cwd, fmt.Sprint("/dev/fd/", s.open(e)) },
	"shared/..": func(s scratch, e string) (int, string) {
		return cwd, s.shared + "/../" + filepath.Base(s.dir) + "/" + e
	},
	"inherited descriptor": func(s scratch, e string) (int, string) {
		fd := must[int](s.T)(open(s.dir, syscall.O_RDONLY, 0))
		s.Cleanup(func() { closeRaw(fd) })
		return fd, e
	},
	"link": func(s scratch, e string) (int, string) {
		call(s.k, syscall.SYS_SYMLINKAT, s.dir+"/"+e, cwd, s.shared+"/link-"+e) // or it is there already
		return cwd, s.shared + "/link-" + e
	},
}

func (s scratch) open(name string) int {
	fd, err := call(s.k, syscall.SYS_OPENAT, cwd, name, syscall.O_RDONLY, 0)
	if err != nil {
		return -1
	}
	return fd
}

// try makes a call for a file, and reports whether it succeeds.
func (s scratch) try(name string, pattern []any, dir int, entry string) bool {
	path := entry
	if dir != cwd {
		path = procFD(dir) + "/" + entry
	}
	args := slices.Clone(pattern)
	for i, arg := range args {
		if word, ok := arg.(string); ok {
			args[i] = s.argument(word, dir, entry, path)
		}
	}
	n, err := call(s.k, trapOf(name), args...)
	if err == nil && slices.Contains([]string{"open", "creat", "openat"}, name) {
		call(s.k, syscall.SYS_WRITE, n, []byte("changed"), 7)
	}
	return err == nil
}

func (s scratch) argument(word string, dir int, name, path string) any {
	switch word {
	case "DIR":
		return dir
	case "NAME":
		return name
	case "PATH":
		return path
	case "FD":
		return s.open(path)
	case "NEW":
		return s.dir + "/free"
	case "SHARED":
		return s.shared + "/free"
	case "OWN":
		put(s.T, s.k, s.dir+"/own", "own")
		return s.dir + "/own"
	case "BUFFER":
		return make([]byte, 512)
	case "INOTIFY":
		return must[int](s.T)(call(s.k, syscall.SYS_INOTIFY_INIT1, 0))
	case "SOCKET":
		return must[int](s.T)(s.k.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM))
	case "ADDRESS":
		return append(append([]byte{syscall.AF_UNIX, 0}, path...), make([]byte, syscall.SizeofSockaddrUnix)...)
	}
	return word
}

// snapshot describes all of a real directory that a call could change.
func snapshot(t *testing.T, dir string) string {
	var all strings.Builder
	err := filepath.Walk(dir, func(name string, info fs.FileInfo, err error) error {
		if err != nil {
			return err
		}
		st, attributes := info.Sys().(*syscall.Stat_t), make([]byte, 100)
		n, _ := syscall.Listxattr(name, attributes)
		text, _ := os.ReadFile(name)
		fmt.Fprintf(&all, "%s %v %v %v %d %q %q\n", name, info.Mode(), st.Mtim, st.Ctim, st.Nlink, attributes[:max(n, 0)], text)
		return nil
	})
	check(t, "walk", err, nil)
	return all.String()
}

// TestMachineIsSealed makes every call that takes a name, with every spelling of the name, for
// each kind of file in a real directory. The directory stays as it is, though the calls succeed.
func TestMachineIsSealed(t *testing.T) {
	dir, shared := t.TempDir(), t.TempDir()
	t.Chdir(dir)
	for _, err := range []error{os.WriteFile("file", []byte("precious"), 0o644), os.Mkdir("dir", 0o755), os.Symlink("file", "link")} {
		check(t, "setting up", err, nil)
	}
	xattrs := syscall.Setxattr("file", "user.old", []byte("v"), 0) == nil
	before := snapshot(t, dir)
	for _, calls := range []map[string][][]any{pathCalls, openFileCalls} {
		for _, name := range slices.Sorted(maps.Keys(calls)) {
			trap, exists := callNumber(name)
			if !exists {
				continue
			}
			if calls[name] == nil {
				if r := table[trap]; r != nil && r.support != refused {
					t.Errorf("%s takes a name and has a row: give it arguments in pathCalls", name)
				}
				continue
			}
			works := !xattrs && strings.Contains(name, "xattr")
			for _, pattern := range calls[name] {
				for spelling, spell := range spellings {
					synctest.Test(t, func(t *testing.T) {
						s := scratch{t, boot(t, shared+"/disk", shared), dir, shared}
						for _, entry := range []string{"link", "file", "dir", "new"} {
							dir, entry := spell(s, entry)
							works = s.try(name, pattern, dir, entry) || works
							check(t, "chdir", syscall.Chdir(s.dir), nil)
						}
						s.k.Release()
					})
					if after := snapshot(t, dir); after != before {
						t.Fatalf("%s%v, spelled by %s, has changed\n%sto\n%s", name, pattern, spelling, before, after)
					}
					removeAll(shared)
					check(t, "mkdir", mkdir(shared, 0o700), nil)
				}
			}
			if !works {
				t.Errorf("%s never succeeds", name)
			}
		}
	}
}

// Each row for files is either tried by TestMachineIsSealed, or known to need neither.
func TestSealCoversRows(t *testing.T) {
	const nameless = "dup2 fadvise64 fallocate fchdir fdatasync fgetxattr flistxattr flock fstatfs fsync ftruncate getcwd getdents " +
		"getdents64 inotify_init inotify_init1 inotify_rm_watch madvise memfd_create mincore mlock mlock2 mlockall mmap mprotect " +
		"mremap msync munlock munlockall munmap pipe readahead sync sync_file_range syncfs umask"
	for _, r := range slices.Concat(fileRows, oldRows) {
		if pathCalls[r.name] == nil && openFileCalls[r.name] == nil && !slices.Contains(strings.Fields(nameless), r.name) {
			t.Errorf("%s is not in pathCalls or openFileCalls", r.name)
		}
	}
}

func TestMachineKeepsOffOtherDisks(t *testing.T) {
	shared, dir := t.TempDir(), t.TempDir()
	a, b := boot(t, shared+"/a", shared), boot(t, shared+"/b", shared)
	put(t, b, dir+"/x", "of b")
	check(t, "unlink", errorOf(call(a, syscall.SYS_UNLINKAT, cwd, shared+"/b/files"+dir+"/x", 0)), syscall.EROFS)
	check(t, "file", contents(b, dir+"/x"), "of b")
}

// Undoing a name must not follow a link that has durably taken the place of its directory.
func TestPowerCutFollowsNoLink(t *testing.T) {
	real := realFiles(t)
	fates(t, "strict", func(t *testing.T, k *Kernel, dir string) {
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/d", 0o700))
		put(t, k, dir+"/d/a", "")
		must[int](t)(call(k, sysRenameat2, cwd, dir+"/d", cwd, dir+"/e", 0))
		must[int](t)(call(k, syscall.SYS_SYMLINKAT, real, cwd, dir+"/d"))
		fsync(t, k, must[int](t)(call(k, syscall.SYS_OPENAT, cwd, dir, syscall.O_RDONLY, 0)))
	}, func(*Kernel, string) string { return "" })
	check(t, "the real file", contents(nil, real+"/a"), "real")
}

// A test that is simulated by itself writes real files, as it does under go test.
func TestProcessWritesRealFiles(t *testing.T) {
	dir := realFiles(t)
	run(t, "golden file", func(t *testing.T, k *Kernel) {
		put(t, k, dir+"/golden", "new")
		must[int](t)(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/a", 0))
		k.Exit()
		check(t, "real files", ls(t, nil, dir+"/old")+" "+contents(nil, dir+"/golden")+" "+contents(nil, dir+"/a"), "b new no such file or directory")
	})
}
