// Package branch has clusters that hold files in every way that a fork could get wrong. They
// print all that they see, so a branch that sees something else has another output.
package branch

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func create(name string, mode os.FileMode) *os.File {
	return must(os.OpenFile(name, os.O_RDWR|os.O_CREATE, mode))
}

func mapped(f *os.File, protection, flags int) []byte {
	check(f.Truncate(1 << 16))
	return must(syscall.Mmap(int(f.Fd()), 4096, 8192, protection, flags))
}

const volumeSize = 64 << 10

// habits begin to use something, and return what uses it once more.
var habits = []func() func() any{
	func() func() any { // mostly unsynced writes
		log := must(os.OpenFile("log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644))
		return func() any {
			if fmt.Fprintln(log, rand.Int()); rand.N(8) == 0 {
				check(log.Sync())
			}
			return must(log.Stat()).Size()
		}
	},
	func() func() any { // two descriptors with one offset, and one with its own
		f, other := create("offsets", 0o600), create("offsets", 0o600)
		twin := os.NewFile(uintptr(must(syscall.Dup(int(f.Fd())))), "twin")
		return func() any {
			must(f.WriteString("ab"))
			must(other.Read(make([]byte, 1)))
			return [2]int64{must(twin.Seek(0, io.SeekCurrent)), must(other.Seek(0, io.SeekCurrent))}
		}
	},
	func() func() any { // locks of all kinds
		const ofdGet, ofdSet = 36, 37
		f, other := create("locks", 0o600), create("locks", 0o600)
		check(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
		check(syscall.FcntlFlock(f.Fd(), syscall.F_SETLK, &syscall.Flock_t{Type: syscall.F_WRLCK, Start: 3, Len: 4}))
		check(syscall.FcntlFlock(f.Fd(), ofdSet, &syscall.Flock_t{Type: syscall.F_RDLCK, Start: 20}))
		return func() any {
			defer runtime.KeepAlive(f)
			held := []any{syscall.Flock(int(other.Fd()), syscall.LOCK_SH|syscall.LOCK_NB)}
			for _, start := range []int64{4, 30} {
				l := syscall.Flock_t{Type: syscall.F_WRLCK, Start: start, Len: 1}
				check(syscall.FcntlFlock(other.Fd(), ofdGet, &l))
				held = append(held, l.Type, l.Start, l.Len)
			}
			return held
		}
	},
	func() func() any { // writes through memory, to a file with holes
		f := create("mapped", 0o600)
		b, read := mapped(f, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED), make([]byte, 1)
		return func() any {
			b[5000] += rand.N[byte](9)
			must(f.ReadAt(read, 4096+5000))
			return read
		}
	},
	func() func() any { // a file without a name
		f := create("removed", 0o600)
		b := mapped(f, syscall.PROT_READ, syscall.MAP_SHARED)
		check(os.Remove("removed"))
		check(f.Sync())
		return func() any {
			must(f.WriteAt([]byte{b[0] + rand.N[byte](9)}, 4096))
			return b[0]
		}
	},
	func() func() any { // one that only a mapping holds
		f := create("gone", 0o600)
		b := mapped(f, syscall.PROT_READ, syscall.MAP_SHARED)
		must(f.WriteAt([]byte{7}, 4096))
		check(os.Remove("gone"))
		check(f.Sync())
		check(f.Close())
		return func() any { return b[0] }
	},
	func() func() any { // links, modes, numbers and times
		os.RemoveAll("links")
		check(os.Mkdir("links", 0o755))
		f := create("links/first", 0o400)
		check(os.Link("links/first", "links/second"))
		check(os.Symlink("second", "links/symbolic"))
		check(os.Chmod("links", 0o777))
		return func() (seen any) {
			must(f.WriteString("x"))
			check(os.WriteFile("links/new", nil, 0o600))
			check(os.Rename("links/new", fmt.Sprint("links/", rand.N(3))))
			for _, e := range must(os.ReadDir("links")) {
				st := must(os.Stat("links/" + e.Name())).Sys().(*syscall.Stat_t)
				seen = fmt.Sprint(seen, e, st.Ino, st.Nlink, st.Mode, st.Size, st.Mtim)
			}
			return fmt.Sprint(seen, must(os.Stat("links")).Mode(), must(os.Stat(".")).ModTime(), must(os.Getwd()))
		}
	},
	func() func() any { // a socket with a name
		os.Remove("socket")
		l := must(net.Listen("unix", "socket"))
		return func() any {
			defer must(net.Dial("unix", "socket")).Close()
			return must(l.Accept()).Close()
		}
	},
	func() func() any { // a real file
		f, b := must(os.Open("/etc/passwd")), make([]byte, 1)
		return func() any { return fmt.Sprint(f.Read(b)) + string(b) }
	},
	func() func() any { // a random device
		f, b := must(os.Open("/dev/urandom")), make([]byte, 8)
		return func() any { return fmt.Sprint(must(f.Read(b)), b) }
	},
	func() func() any { // files of /proc and /sys, open and opened
		f, dir, b := must(os.Open("/proc/meminfo")), must(os.Open("/sys/block")), make([]byte, 1)
		return func() any {
			names, _ := dir.Readdirnames(1)
			return fmt.Sprint(must(f.Read(b)), b, names, must(os.ReadDir("/proc/self/fd")), string(must(os.ReadFile("/proc/uptime"))))
		}
	},
	func() func() any { // extended attributes, if the host's file system has them
		create("attributes", 0o600).Close()
		b := make([]byte, 256)
		return func() (seen any) {
			for _, file := range []string{"attributes", "."} {
				if err := syscall.Setxattr(file, fmt.Sprint("user.", rand.N(4)), fmt.Append(nil, rand.Int()), 0); err == syscall.EOPNOTSUPP {
					return err
				}
				for name := range strings.FieldsFuncSeq(string(b[:must(syscall.Listxattr(file, b))]), func(r rune) bool { return r == 0 }) {
					seen = fmt.Sprint(seen, name, b[:must(syscall.Getxattr(file, name, b))])
				}
			}
			return seen
		}
	},
	func() func() any { // a volume that fills up
		f := must(os.OpenFile("/volume/log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600))
		holes := must(f.Stat()).Size() // at most: a power cut may leave any block one, and stat counts those of an earlier process
		return func() any {
			var st syscall.Statfs_t
			_, err := f.Write(make([]byte, rand.N(volumeSize/2)))
			check(syscall.Statfs("/volume", &st))
			used := must(f.Stat()).Sys().(*syscall.Stat_t).Blocks * 512
			free := int64(st.Bavail) * st.Bsize
			if off := volumeSize - used - free; off > 0 || off < -holes-st.Bsize || err != nil && free > 0 {
				panic(fmt.Sprint(used, " bytes are used and ", free, " free: ", err))
			}
			if err != nil {
				check(f.Truncate(0))
				holes = 0
			}
			return st.Bavail
		}
	},
	func() func() any { // allocations, of which one more shows in addresses only by chance
		var stats runtime.MemStats
		return func() any {
			runtime.ReadMemStats(&stats)
			return [2]uint64{stats.Mallocs, stats.TotalAlloc}
		}
	},
	func() func() any { // addresses, the collector and a thread
		ask := make(chan uintptr)
		go func() {
			runtime.LockOSThread()
			for {
				ask <- uintptr(unsafe.Pointer(unsafe.SliceData(make([]byte, rand.N(1<<20)+1<<16))))
			}
		}()
		return func() any { return <-ask }
	},
}

func keep(habits ...func() func() any) {
	check(os.MkdirAll("/data", 0o755))
	check(os.Chdir("/data"))
	var uses []func() any
	for _, begin := range habits {
		uses = append(uses, begin())
	}
	for {
		for _, use := range uses {
			fmt.Println(use())
		}
		time.Sleep(rand.N(400 * time.Millisecond))
	}
}

func FuzzFiles(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", func() { keep(habits...) })
		c.Machine("b", func() { keep(habits...) })
		c.Volume("a", "/volume", volumeSize)
		c.Volume("b", "/volume", volumeSize)
		var notes *os.File
		c.Client(func() { // the harness has a temporary file
			if notes == nil {
				notes = must(os.CreateTemp("", "notes"))
			}
			must(notes.Write(make([]byte, rand.N(9))))
			fmt.Println(must(os.Stat(notes.Name())).Size())
			time.Sleep(200 * time.Millisecond)
		})
	})
}

// fuzzOne has a machine with one habit.
func fuzzOne(f *testing.F, use func() any) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", func() {
			keep(func() func() any {
				kept := use()
				return func() any { return kept != nil }
			})
		})
	})
}

func FuzzPrivate(f *testing.F) {
	fuzzOne(f, func() any { return mapped(create("private", 0o600), syscall.PROT_READ, syscall.MAP_PRIVATE) })
}

func FuzzAnonymous(f *testing.F) {
	fuzzOne(f, func() any {
		return must(syscall.Mmap(-1, 0, 4096, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED|syscall.MAP_ANON))
	})
}

func FuzzChild(f *testing.F) { fuzzOne(f, func() any { return exec.Command("true").Run() }) }

func FuzzOne(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.OneProcess = true
		c.Machine("a", func() { time.Sleep(time.Hour) })
	})
}

func FuzzBackground(f *testing.F) {
	go tick()
	fuzzOne(f, func() any { return 1 })
}
