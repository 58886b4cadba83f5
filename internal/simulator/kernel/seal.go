//go:build linux

package kernel

import (
	"path"
	"runtime"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A seal hides from a machine what differs between hosts and clones: the directory of its package,
// the path of its program, and its user. The kernel allocates on the heap of the program, so it must
// not handle the real names either. It reaches the package through a link, whose name has the same
// length everywhere:
//
//	/ijongo/go/src/example.com/kv/harness/x   as the program knows it
//	RUN/package/x                             where it is
//	/ijongo/go/src/example.com/kv/y           as the program knows it
//	RUN/package/../y                          where it is
//
// The zero value hides nothing.
type seal struct {
	source string // the directory of the package, as the program knows it
	run    string // the directory of the run
	cwd    string // the working directory, unless that is one of the machine's own
}

// The user of a sealed machine, who owns all files. Its group has the same number.
const (
	sealedID    = 1000
	sealedUmask = 0o022

	sealedPasswd = "root:x:0:0:root:/root:/bin/sh\n" + abi.User + ":x:1000:1000::" + abi.Home + ":/bin/sh\n"
	sealedGroup  = "root:x:0:\n" + abi.User + ":x:1000:\n"
)

// sealHost seals the machine. It comes before any use of a file.
func (k *Kernel) sealHost(source, run string) {
	k.files.tree.seal = seal{source: source, run: run, cwd: source}
	raw(Args{Trap: syscall.SYS_UMASK, A: sealedUmask}) // it cannot fail
}

func (s *seal) sealed() bool { return s.source != "" }

// mapped reports whether a clean name is in or around the directory of the package.
func (s *seal) mapped(name string) bool { return s.sealed() && within(name, abi.SourceTop) }

// host returns the real name of the host's file with a clean name.
func (s *seal) host(name string) string {
	if !s.mapped(name) {
		return name
	}
	dir, up := s.source, ""
	for !within(name, dir) {
		dir, up = path.Dir(dir), up+"/.."
	}
	return s.run + "/" + abi.PackageLink + up + or(name[len(dir):], "/.")
}

// above reports whether a name is that of a directory above the package's. Several of them may
// stand for the host's root.
func (s *seal) above(name string) bool {
	return s.mapped(name) && name != s.source && within(s.source, name)
}

// ownProgram is the link to the program of a process.
const ownProgram = "/proc/self/exe"

// program is the place of the program, which appears to be installed.
func (f *files) program() place {
	return place{name: f.installed, real: ownProgram, mode: syscall.S_IFREG, outside: true, readOnly: true, open: true}
}

// programForChild returns a name under which a child finds the program, for which ownProgram would be the
// child's own. It makes a link, without a string of the real name's length.
func (f *files) programForChild() string {
	dir := f.tree.run + "/exe-" + path.Base(f.tree.own)
	link := dir + "/" + path.Base(f.installed)
	target, name := make([]byte, pathMax+1), cstring(link)
	// After an error the child does not find the program, and says so.
	rawPath(syscall.SYS_MKDIRAT, dir, 0o700, 0, 0)
	rawPath(syscall.SYS_UNLINKAT, link, 0, 0, 0) // that of the version before an upgrade
	rawPath(syscall.SYS_READLINKAT, ownProgram, address(&target[0]), pathMax, 0)
	raw(Args{Trap: syscall.SYS_SYMLINKAT, A: address(&target[0]), B: atCWD, C: address(&name[0])})
	runtime.KeepAlive(target)
	runtime.KeepAlive(name)
	return link
}

// sealedLink returns the text of a link of /proc that would show a name of the host, or "".
func (f *files) sealedLink(name string) string {
	switch fd, isFD := procDescriptor(name); {
	case !f.tree.sealed():
	case name == ownProgram:
		return f.installed
	case name == "/proc/self/cwd":
		cwd, _ := f.cwd() // without one, the real link is read
		return cwd
	case isFD && f.open[fd] != nil && !f.open[fd].own && f.tree.mapped(f.open[fd].name):
		return f.open[fd].name
	}
	return ""
}

// noteHostFile reports that a sealed machine has opened a file of the host, which may differ in the next run.
func (f *files) noteHostFile(p place) {
	t := f.tree
	if t.sealed() && !p.own && !p.open && p.is(syscall.S_IFREG) && !within(p.name, t.run) && !strings.HasPrefix(p.name, "/proc/") {
		f.kernel.net.leak(abi.ReadsHost + strings.TrimPrefix(p.name, t.source+"/"))
	}
}

func (k *Kernel) callChdir(a Args) (int, error) {
	p, err := k.files.named(atCWD, a.A, followed)
	if err == nil {
		_, err = rawName(a.Trap, p.absolute(), a)
	}
	if err == nil {
		k.files.tree.cwd = or(p.name, "/")
	}
	return 0, err
}

func (k *Kernel) callFchdir(a Args) (int, error) {
	_, err := raw(a)
	if o := k.files.open[int(int32(a.A))]; err == nil && o != nil {
		k.files.tree.cwd = or(o.name, "/")
	}
	return 0, err
}

// id answers one of the calls for the number of the user or the group.
func (k *Kernel) id(trap uintptr) int {
	if k.files.tree.sealed() {
		return sealedID
	}
	return orPanic(raw(Args{Trap: trap}))
}

func (k *Kernel) callGetuid(a Args) (int, error) { return k.id(a.Trap), nil }

// callGetresuid is also getresgid.
func (k *Kernel) callGetresuid(a Args) (int, error) {
	if _, err := raw(a); err != nil || !k.files.tree.sealed() {
		return 0, err
	}
	for _, to := range [...]uintptr{a.A, a.B, a.C} {
		give(to, uint32(sealedID))
	}
	return 0, nil
}

func (k *Kernel) callGetgroups(Args) (int, error) {
	if k.files.tree.sealed() {
		return 0, nil
	}
	return 0, errPass
}

// realOwner translates the arguments of chown. A sealed machine can give files to nobody else.
func (s *seal) realOwner(ids ...*uintptr) error {
	const unchanged = ^uint32(0)
	for _, id := range ids {
		switch {
		case !s.sealed():
		case uint32(*id) == sealedID:
			*id = uintptr(unchanged)
		case uint32(*id) != unchanged:
			return syscall.EPERM
		}
	}
	return nil
}

func (k *Kernel) callFchown(a Args) (int, error) {
	if err := k.files.tree.realOwner(&a.B, &a.C); err != nil {
		return 0, err
	}
	return k.callChangeOpen(a)
}
