package seaweedfs

// These tests show bugs without ijongo. One that fails says that its bug is fixed. The servers are child processes
// that listen on loopback addresses of their own, which Linux has by default.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/seaweedfs/seaweedfs/weed/pb/filer_pb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const masterHost, hostA, hostB = "127.0.83.1", "127.0.83.2", "127.0.83.3"

// TestServer is the main function of a child process.
func TestServer(t *testing.T) {
	switch host := os.Getenv("SEAWEEDFS_HOST"); host {
	case "":
		t.Skip("only the other tests run it")
	case masterHost:
		runMaster(host)
	default:
		runFiler(host, masterHost)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A filer is a client that fails the test on an error.
type filer struct {
	filer_pb.SeaweedFilerClient
	t       *testing.T
	host    string
	process *exec.Cmd
}

// launch starts a server, and returns a client in case it is a filer.
func launch(t *testing.T, host string) filer { return launchIn(t, host, t.TempDir()) }

func launchIn(t *testing.T, host, dir string) filer {
	child := exec.Command(must(os.Executable()), "-test.run=^TestServer$")
	child.Dir, child.Env = dir, append(os.Environ(), "SEAWEEDFS_HOST="+host)
	check(t, child.Start())
	t.Cleanup(func() { child.Process.Kill(); child.Wait() })
	return filer{filer_pb.NewSeaweedFilerClient(dial(host)), t, host, child}
}

// restart shuts the filer down cleanly, and starts it with the same store.
func (f filer) restart() filer {
	check(f.t, f.process.Process.Signal(syscall.SIGTERM))
	f.process.Wait() // package testing turns the exit into an error
	f = launchIn(f.t, f.host, f.process.Dir)
	f.await("/")
	return f
}

// start starts the servers, and waits until each filer follows the other.
func start(t *testing.T) (a, b filer) {
	launch(t, masterHost)
	a, b = launch(t, hostA), launch(t, hostB)
	a.await("/")
	a.reach(b)
	b.reach(a)
	return a, b
}

func (f filer) create(name string) {
	f.t.Helper()
	entry := &filer_pb.Entry{Name: path.Base(name), Attributes: &filer_pb.FuseAttributes{FileMode: 0o644, Mtime: time.Now().Unix()}}
	check(f.t, filer_pb.CreateEntry(f.t.Context(), f, &filer_pb.CreateEntryRequest{Directory: path.Dir(name), Entry: entry}))
}

func (f filer) rename(from, to string) error {
	_, err := f.AtomicRenameEntry(f.t.Context(), &filer_pb.AtomicRenameEntryRequest{
		OldDirectory: path.Dir(from), OldName: path.Base(from), NewDirectory: path.Dir(to), NewName: path.Base(to),
	})
	return err
}

// await waits until a path exists.
func (f filer) await(name string) {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.t.Context(), 2*time.Minute)
	defer cancel()
	request := &filer_pb.LookupDirectoryEntryRequest{Directory: path.Dir(name), Name: path.Base(name)}
	for _, err := f.LookupDirectoryEntry(ctx, request); err != nil; _, err = f.LookupDirectoryEntry(ctx, request) {
		check(f.t, ctx.Err())
		time.Sleep(100 * time.Millisecond)
	}
}

// reach returns when a peer has applied the filer's log up to now.
func (f filer) reach(peer filer) {
	f.t.Helper()
	mark := "/marks/" + time.Now().Format(time.RFC3339Nano)
	f.create(mark)
	peer.await(mark)
}

// tree returns the paths that listing finds below a directory.
func (f filer) tree(directory string) (paths []string) {
	stream, err := f.ListEntries(f.t.Context(), &filer_pb.ListEntriesRequest{Directory: directory})
	check(f.t, err)
	for next, err := stream.Recv(); err != io.EOF; next, err = stream.Recv() {
		check(f.t, err)
		name := path.Join(directory, next.Entry.Name)
		paths = append(append(paths, name), f.tree(name)...)
	}
	return paths
}

func (f filer) expect(paths ...string) {
	f.t.Helper()
	if got := f.tree("/t"); !slices.Equal(got, paths) {
		f.t.Errorf("the tree is %q, and not %q", got, paths)
	}
}

// A rename makes the missing parent of its target on one filer only.
func TestRenameMakesParent(t *testing.T) {
	a, b := start(t)
	a.create("/t/file")
	check(t, a.rename("/t/file", "/t/new/file"))
	a.reach(b)
	a.expect("/t/new", "/t/new/file")
	b.expect()
}

// A filer that subscribes to its peer again repeats the last event of that, and so undoes a later deletion.
func TestRepeatedEvent(t *testing.T) {
	a, b := start(t)
	b.create("/t/file")
	a.await("/t/file")
	check(t, filer_pb.DoRemove(t.Context(), a, "/t", "file", false, false, false, false, nil))
	a.reach(b)
	a.expect()
	b.expect()

	a = a.restart()
	b.reach(a)
	a.expect("/t/file")
	b.expect()
}

// Files that are deleted while a second filer joins come back on the first.
func TestFirstSync(t *testing.T) {
	launch(t, masterHost)
	a := launch(t, hostA)
	a.await("/")
	b := launch(t, hostB)

	// Each writer makes a file and deletes it, until the filers follow each other.
	var writers sync.WaitGroup
	var count atomic.Int64
	joining, joined := context.WithCancel(t.Context())
	for range 4 {
		writers.Go(func() {
			for joining.Err() == nil {
				name := fmt.Sprint(count.Add(1))
				err := filer_pb.CreateEntry(t.Context(), a, &filer_pb.CreateEntryRequest{Directory: "/t", Entry: &filer_pb.Entry{Name: name}})
				time.Sleep(time.Millisecond)
				if err := errors.Join(err, filer_pb.DoRemove(t.Context(), a, "/t", name, false, false, false, false, nil)); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	t.Cleanup(writers.Wait)
	b.await("/")
	b.reach(a)
	joined()
	writers.Wait()

	a.reach(b)
	b.expect()
	back := a.tree("/t")
	t.Logf("of %d deleted files the first filer has %q", count.Load(), back)
	if len(back) == 0 {
		t.Error("no deleted file has come back")
	}
}

// A request without an entry ends the filer.
func TestNoEntry(t *testing.T) {
	a, b := start(t)
	a.CreateEntry(t.Context(), &filer_pb.CreateEntryRequest{Directory: "/t"})
	b.UpdateEntry(t.Context(), &filer_pb.UpdateEntryRequest{Directory: "/t"})
	for _, f := range []filer{a, b} {
		if _, err := f.Ping(t.Context(), &filer_pb.PingRequest{}); status.Code(err) != codes.Unavailable {
			t.Errorf("the filer still answers: %v", err)
		}
	}
}
