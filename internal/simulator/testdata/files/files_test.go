// These tests pass on Linux and, alike, in the simulation.
package files

import (
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"files/early"
)

func ok(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func equal(t *testing.T, what string, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func tempFile(t *testing.T) string {
	name := filepath.Join(t.TempDir(), "f")
	ok(t, os.WriteFile(name, []byte("text"), 0o644))
	return name
}

// rawCall makes a call that begins with a name, by the entry point that package os does not use.
func rawCall(trap uintptr, name string, b, c uintptr) (uintptr, error) {
	n, _, errno := syscall.RawSyscall6(trap, uintptr(unsafe.Pointer(must(syscall.BytePtrFromString(name)))), b, c, 0, 0, 0)
	if errno != 0 {
		return 0, errno
	}
	return n, nil
}

// The old calls of amd64.
const oldOpen, oldUnlink = 2, 87

func TestTemporaryFileUnderAnyCall(t *testing.T) {
	name := tempFile(t)
	if _, err := rawCall(syscall.SYS_LLISTXATTR, name, 0, 0); err != syscall.EOPNOTSUPP {
		ok(t, err)
	}
	ok(t, syscall.Utimes(name, []syscall.Timeval{{Sec: 1}, {Sec: 2}}))
	equal(t, "mtime", must(os.Stat(name)).ModTime().Unix(), 2)
	if runtime.GOARCH == "amd64" {
		ok(t, syscall.Close(int(must(rawCall(oldOpen, name, syscall.O_RDONLY, 0)))))
	}
	relative := must(filepath.Rel(must(os.Getwd()), name))
	equal(t, "by "+relative, string(must(os.ReadFile(relative))), "text")
}

func TestInotify(t *testing.T) {
	dir := t.TempDir()
	fd := must(syscall.InotifyInit1(syscall.IN_NONBLOCK))
	events := os.NewFile(uintptr(fd), "inotify")
	defer events.Close()
	must(syscall.InotifyAddWatch(fd, dir, syscall.IN_CLOSE_WRITE))
	time.AfterFunc(10*time.Millisecond, func() { os.WriteFile(dir+"/new", nil, 0o644) })
	b := make([]byte, 100)
	equal(t, "name", strings.Trim(string(b[syscall.SizeofInotifyEvent:must(events.Read(b))]), "\x00"), "new")
	ok(t, events.SetReadDeadline(time.Now().Add(time.Millisecond)))
	if _, err := events.Read(b); !os.IsTimeout(err) {
		t.Errorf("another read: %v", err)
	}
}

func pipe(t *testing.T) (r, w *os.File) {
	r, w, err := os.Pipe()
	ok(t, err)
	t.Cleanup(func() { r.Close(); w.Close() })
	return r, w
}

func TestCopyFileToPipe(t *testing.T) {
	r, w := pipe(t)
	f := must(os.Open(tempFile(t)))
	defer f.Close()
	must(io.Copy(w, f))
	w.Close()
	equal(t, "read", string(must(io.ReadAll(r))), "text")
}

// A file goes to a socket by sendfile, on to another socket by splice, and by splice to a file.
func TestCopyThroughSockets(t *testing.T) {
	l := must(net.Listen("tcp", "127.0.0.1:0"))
	defer l.Close()
	pair := func() (a, b net.Conn) { return must(net.Dial("tcp", l.Addr().String())), must(l.Accept()) }
	a, b := pair()
	c, d := pair()
	text, name := strings.Repeat("0123456789", 700_000), tempFile(t)
	ok(t, os.WriteFile(name, []byte(text), 0))
	pump := func(to io.WriteCloser, from io.ReadCloser) { must(io.Copy(to, from)); to.Close(); from.Close() }
	go pump(a, must(os.Open(name)))
	go pump(c, b)
	pump(must(os.Create(name+"2")), d)
	equal(t, "the copy is equal", string(must(os.ReadFile(name+"2"))) == text, true)
}

func TestCatchStandardOutput(t *testing.T) {
	r, w := pipe(t)
	saved := must(syscall.Dup(1))
	ok(t, syscall.Dup3(int(w.Fd()), 1, 0))
	w.Close()
	fmt.Print("caught")
	ok(t, syscall.Dup3(saved, 1, 0))
	syscall.Close(saved)
	equal(t, "output", string(must(io.ReadAll(r))), "caught")
}

func TestFIFO(t *testing.T) {
	name := filepath.Join(t.TempDir(), "fifo")
	ok(t, syscall.Mkfifo(name, 0o600))
	_, err := syscall.Open(name, syscall.O_WRONLY|syscall.O_NONBLOCK, 0)
	equal(t, "without a reader", err, syscall.ENXIO)
	text := strings.Repeat("x", 200_000)
	for _, delays := range [][2]time.Duration{{0, time.Millisecond}, {time.Millisecond, 0}} {
		time.AfterFunc(delays[0], func() { os.WriteFile(name, []byte(text), 0) })
		time.Sleep(delays[1])
		equal(t, "bytes", len(must(os.ReadFile(name))), len(text))
	}
}

func TestTimes(t *testing.T) {
	time.Sleep(50 * time.Millisecond)
	start, dir := time.Now(), t.TempDir()
	made := must(os.Stat(dir)).ModTime()
	if age := start.Sub(made); age > 20*time.Millisecond {
		t.Errorf("a new directory is %v old", age)
	}
	time.Sleep(50 * time.Millisecond)
	ok(t, os.WriteFile(dir+"/new", nil, 0o644))
	equal(t, "a new entry changes the time", must(os.Stat(dir)).ModTime().After(made), true)
	ok(t, os.Chtimes(dir, time.Unix(1000, 0), time.Unix(2000, 0)))
	st := must(os.Stat(dir)).Sys().(*syscall.Stat_t)
	equal(t, "atime, mtime, ctime is new", []any{st.Atim.Sec, st.Mtim.Sec, st.Ctim.Nano() > made.UnixNano()}, []any{1000, 2000, true})
}

func TestOpenFileKeepsItsInode(t *testing.T) {
	f := must(os.Open(tempFile(t)))
	defer f.Close()
	before := must(f.Stat())
	ok(t, os.Remove(f.Name()))
	equal(t, "same", os.SameFile(before, must(f.Stat())), true)
}

func TestHolesTakeNoBlocks(t *testing.T) {
	name := tempFile(t)
	ok(t, os.Truncate(name, 1<<30))
	if n := must(os.Stat(name)).Sys().(*syscall.Stat_t).Blocks; n > 10000 {
		t.Errorf("%d blocks", n)
	}
}

// unrepeatable skips a test that cannot replay, unless such tests are asked for.
func unrepeatable(t *testing.T) {
	if os.Getenv("TEST_LEAKS") == "" {
		t.Skip("does not replay")
	}
}

// Getwd finds a name that is too long for the kernel by listing each directory above it.
func TestDeepDirectory(t *testing.T) {
	unrepeatable(t)
	want, element := must(filepath.EvalSymlinks(t.TempDir())), strings.Repeat("d", 200)
	t.Chdir(want)
	for range 25 {
		ok(t, os.Mkdir(element, 0o700))
		ok(t, os.Chdir(element))
		want += "/" + element
	}
	equal(t, "found", must(os.Getwd()) == want, true)
}

// A result reaches a buffer on the stack, wherever in the call the stack grows.
func TestGrowingStack(t *testing.T) {
	t.Chdir(t.TempDir())
	want := must(syscall.Getwd())
	for depth := range 5000 {
		got := make(chan string)
		go func() { got <- getwdBelow(depth % 500) }()
		if dir := <-got; dir != want {
			t.Fatalf("below %d frames: got %q, want %q", depth%500, dir, want)
		}
	}
}

func getwdBelow(frames int) string {
	if frames > 0 {
		return getwdBelow(frames - 1)
	}
	dir, _ := syscall.Getwd() // empty if it fails
	return dir
}

// Goroutines on both sides of a pseudoterminal block in turn.
func TestPseudoterminal(t *testing.T) {
	unrepeatable(t)
	master, err := syscall.Open("/dev/ptmx", syscall.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Skip(err)
	}
	defer syscall.Close(master)
	var number uint32
	for _, request := range []uintptr{syscall.TIOCSPTLCK, syscall.TIOCGPTN} {
		_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(master), request, uintptr(unsafe.Pointer(&number)))
		equal(t, "ioctl", errno, syscall.Errno(0))
	}
	slave := must(syscall.Open(fmt.Sprint("/dev/pts/", number), syscall.O_RDWR|syscall.O_NOCTTY, 0))
	defer syscall.Close(slave)
	text := []byte(strings.Repeat("x", 100_000))
	time.AfterFunc(time.Millisecond, func() { syscall.Write(slave, text) })
	for n := 0; n < len(text); {
		n += must(syscall.Read(master, make([]byte, 1000)))
	}
}

// TestChangeVictims changes the files in the working directory, each in another way. Only a
// machine runs it, and the real files must stay as they are.
func TestChangeVictims(t *testing.T) {
	if os.Getenv("IJONGO_DISK") == "" {
		t.Skip("not on a machine")
	}
	if runtime.GOARCH == "amd64" {
		must(rawCall(oldUnlink, "a", 0, 0))
		must(syscall.Write(int(must(rawCall(oldOpen, "b", syscall.O_WRONLY|syscall.O_TRUNC, 0))), []byte("new")))
		equal(t, "b", string(must(os.ReadFile("b"))), "new")
	}
	ok(t, must(os.Open("c")).Chmod(0o755))
	ok(t, must(os.OpenRoot(".")).Chmod("d", 0o755))
	equal(t, "modes", must(os.Stat("c")).Mode()&must(os.Stat("d")).Mode(), os.FileMode(0o755))
	ok(t, os.Remove("/proc/self/cwd/e"))
	equal(t, "unlink before main", early.Unlink, nil)
	_, _, errno := syscall.RawSyscall6(syscall.SYS_SWAPOFF, 0, 0, 0, 0, 0, 0) // refused
	equal(t, "a call without a row", errno, syscall.ENOSYS)
}

// The output of two runs with one seed is compared.
func TestRandomDevices(t *testing.T) {
	seen := map[[16]byte]bool{{}: true}
	for _, name := range []string{"/dev/urandom", "/dev/random", "/dev/../dev/urandom"} {
		f := must(os.Open(name))
		var read, positioned [16]byte
		must(io.ReadFull(f, read[:]))
		must(f.ReadAt(positioned[:], 0))
		ok(t, f.Close())
		t.Logf("%s: %x %x", name, read, positioned)
		seen[read], seen[positioned] = true, true
	}
	equal(t, "distinct values", len(seen), 7)
}
