//go:build go1.27

package crash

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"reflect"
	"strings"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/internal/common/testhost"
)

// traceback returns a report with a message and calls, in which ~ stands for this module.
func traceback(message string, calls ...string) string {
	text := message + "\n\ngoroutine 7 [running]:\n"
	for _, call := range calls {
		if call = strings.Replace(call, "~", module, 1); !strings.HasPrefix(call, "created by ") {
			call += "({0x1, 0x2})"
		}
		text += call + "\n\t/src/x.go:12 +0x1d\n"
	}
	return text + "\ngoroutine 1 [select]:\n" + module + "/tool/worker.host()\n\t/src/hook.go:70 +0x1\n"
}

func TestWhoseFault(t *testing.T) {
	const (
		invalid = "panic: runtime error: invalid memory address or nil pointer dereference"
		theirs  = Resource("the code under test")
		ours    = Resource("")
	)
	for _, c := range []struct {
		name, output string
		want         Resource
	}{
		{"the search", traceback(invalid, "~/internal/search.(*cell).has", "~/internal/executor.(*Executor).Run"), ours},
		{"recovered by the engine", traceback(invalid, "runtime/debug.Stack", "~/tool/worker.(*runner).leave", "panic", "~/internal/search.(*cell).has"), ours},
		{"repeated by package testing", traceback(invalid+" [recovered, repanicked]", "testing.tRunner.func1.2", "panic", "~/internal/clusters/player.(*Harness).play", "m.FuzzKV"), ours},
		{"a library that we call", traceback("panic: strings: negative Repeat count", "strings.Repeat", "~/scenario.format", "~/internal/executor.(*steeredCluster).launch"), ours},
		{"generic code", traceback(invalid, "slices.Index[...]", "internal/syscall.bytesOf[...]"), ours},
		{"the kernel", traceback(invalid, "internal/syscall.(*Kernel).callWrite", "syscall.Write", "main.save"), ours},
		{"the scheduler", traceback(invalid, "runtime.simPost", "main.main"), ours},
		{"an index in the scheduler", traceback("fatal error: index out of range", "runtime.throw", "runtime.simPoint", "m.f"), ours},
		{"the system stack", "fatal error: index out of range\n\nruntime stack:\nruntime.simChoose(...)\n\t/src/sim.go:1\n" + traceback("", "m.f"), ours},
		{"a signal there", "SIGSEGV: segmentation violation\nPC=0x1\n\ngoroutine 0 [idle]:\nruntime.simChoose(...)\n\t/src/sim.go:1\n" + traceback("", "m.f"), ours},
		{"our goroutine", traceback("fatal error: concurrent map writes", "internal/runtime/maps.fatal", "~/tool/worker.(*link).watch.func1"), ours},
		{"we give up", traceback("panic: ijongo: publish: invalid argument", "m.client"), ours},
		{"our recursion", traceback("fatal error: stack overflow", "~/internal/search.walk", "~/internal/search.walk"), ours},

		{"code that we call", traceback(invalid, "example.com/kv.(*node).step", "~/internal/clusters/player.(*Harness).work"), theirs},
		{"a module without a dot", traceback(invalid, "hash.Sum", "~/tool/worker.(*runner).invoke"), theirs},
		{"an example", traceback(invalid, "github.com/ijongo/ijongo/examples/register.serve", "~/internal/clusters/player.Serve"), theirs},
		{"a library that they call", traceback(invalid, "~/sim.(*Network).Send", "m.FuzzKV.func1", "~/tool/worker.(*runner).invoke"), theirs},
		{"below our deferred call", traceback("panic: torn", "~/tool/worker.(*runner).leave", "panic", "m.load"), theirs},
		{"started by us", traceback("panic: sync: negative WaitGroup counter", "sync.(*WaitGroup).Done", "created by ~/internal/clusters/player.(*Harness).act in goroutine 1"), theirs},
		{"a violation", traceback("panic: ijon: violated: always short", "~/internal/clusters/player.stop", "~.fail", "m.step"), theirs},
		{"a misuse", traceback("panic: cluster: Kill is for a run", "~/cluster.(*Cluster).harness", "m.serve"), Harness},
		{"their package cluster", traceback("panic: cluster: no peers", "m/cluster.Join", "~/internal/clusters/player.Serve"), theirs},
		{"a nil cluster", traceback(invalid, "~/cluster.(*Cluster).Violated", "m.serve"), theirs},
		{"a misused workload", traceback("panic: workload.Register: no Read", "~/workload.(*driver).check", "~/internal/clusters/player.(*Harness).work"), Harness},
		{"a wrong fuzz function", traceback("panic: testing: unsupported type", "testing.(*F).Fuzz", "~/tool/worker.hosted.func1"), theirs},
		{"their recursion", traceback("fatal error: stack overflow", "internal/syscall.call", "syscall.Write", "m.walk", "m.walk"), theirs},
		{"their memory", traceback("fatal error: runtime: out of memory", "runtime.mallocgc", "internal/syscall.cstring", "m.grow"), theirs},
		{"a deadlock", traceback("fatal error: all goroutines are asleep - deadlock!", "runtime.simIdle", "~/internal/clusters/player.receive"), theirs},
		{"a signal in C", "SIGSEGV: segmentation violation\nPC=0x1\n\ngoroutine 0 [idle]:\nruntime.cgocall(...)\n\t/src/c.go:1\n" + traceback("", "runtime.simPoint"), theirs},
		{"a signal in simulated C", traceback("SIGSEGV: segmentation violation\nPC=0x1\nsignal arrived during cgo execution", "runtime.simCgocall", "m._Cfunc_f"), theirs},
		{"a hang", traceback("SIGQUIT: quit", "~/internal/executor.(*execution).wait"), theirs},
		{"a simulated full disk", traceback("panic: write wal: no space left on device", "m.save"), theirs},
		{"their mapping", traceback("fatal error: fault\n[signal SIGBUS: bus error code=0x2]", "go.etcd.io/bbolt.(*DB).page"), theirs},
		{"too many threads", traceback("runtime: program exceeds 10000-thread limit\nfatal error: thread exhaustion", "m.spawn"), theirs},
		{"ours was only logged", traceback(invalid, "~/cluster.f") + traceback("panic: torn", "m.load"), theirs},
		{"no report", "FAIL\n", theirs},

		{"our file", traceback("panic: ijongo: write /dev/shm/result: no space left on device", "~/internal/clusters/player.must"), Space},
		{"our mapping", traceback("fatal error: fault\n[signal SIGBUS: bus error code=0x2]", "runtime.throw", "runtime.memmove", "~/internal/control.(*Block).Load"), Space},
		{"a thread", traceback("runtime: failed to create new OS thread (have 2 already; errno=11)\nfatal error: newosproc", "m.f"), Processes},
		{"a thread of C", traceback("runtime/cgo: pthread_create failed: Resource temporarily unavailable\nSIGABRT: abort", "m.f"), Processes},
		{"the shared file", "ijongo: IJONGO_MACHINE: cannot map /dev/shm/machines\n", Memory},
		{"said by a child", "--- FAIL: FuzzKV\n    " + (&Error{Lack: Space, Detail: "mkdir"}).Error(), Space},
		{"the poller", traceback("runtime: epollcreate failed with 24\nfatal error: runtime: netpollinit failed", "m.f"), Descriptors},
	} {
		got, e := theirs, new(Error)
		if errors.As(Process{Output: c.output, MemLimit: 1 << 30}.Err(), &e) {
			got = e.Lack
		}
		if mode, _ := os.ReadFile("/proc/sys/vm/overcommit_memory"); got != c.want && !(got == Memory && string(mode) == "2\n") {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestMisuse(t *testing.T) {
	report := traceback("panic: workload.Set: no Read [recovered, repanicked]", "testing.fRunner.func1", "panic", "~/workload.Set.Attach", "m.FuzzKV")
	if got, want := misuse(report), "x.go:12: workload.Set: no Read"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFrames(t *testing.T) {
	got := Frames(`goroutine 19 [running]:
example.com/m.(*T).F(0xc000012345, {0x1, 0x2})
	/home/my files/t.go:12 +0x1d fp=0x1 sp=0x2 pc=0x3
  example.com/m.G[...]()
      /m/g.go:3
a message (with parentheses)
    and its second line
created by example.com/m.start in goroutine 7
	/m/t.go:10 +0x5e`)
	want := []Frame{{"example.com/m.(*T).F", "/home/my files/t.go:12", false}, {"example.com/m.G[...]", "/m/g.go:3", false}, {"example.com/m.start", "/m/t.go:10", true}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
}

func TestExplain(t *testing.T) {
	for err, want := range map[error]Resource{
		&os.PathError{Op: "write", Path: "corpus", Err: syscall.ENOSPC}: Space,
		&os.PathError{Op: "fork/exec", Path: "go", Err: syscall.EAGAIN}: Processes,
		os.NewSyscallError("mmap", syscall.ENOMEM):                      Memory,
		fmt.Errorf("go list: pipe2: %v", syscall.EMFILE):                Descriptors,
		os.NewSyscallError("flock", syscall.EAGAIN):                     "",
		os.ErrNotExist: "",
	} {
		got, e := Explain(err), new(Error)
		if errors.As(got, &e); e.Lack != want || !errors.Is(got, err) || Explain(got) != got {
			t.Errorf("%v becomes %q, want a lack of %q", err, got, want)
		}
	}
}

func TestInjectedErrorIsNoLack(t *testing.T) {
	if Full(os.TempDir(), littleSpace) != nil || Full(".", littleSpace) != nil || posix.Limit(posix.Descriptors) < 2*fewDescriptors {
		testhost.Lacks(t, "the host is short of space or descriptors")
	}
	if err := Behind("write wal: no space left on device\naccept: too many open files\nmmap: cannot allocate memory"); err != nil {
		t.Error(err)
	}
}

// TestKilled: SIGKILL alone may come from anybody, including the process itself.
func TestKilled(t *testing.T) {
	cmd := exec.Command("sh", "-c", "kill -KILL $$")
	if err := cmd.Run(); cmd.ProcessState == nil {
		t.Fatal(err)
	}
	if p := (Process{State: cmd.ProcessState, OOMKills: 1 << 62}); !p.Killed() || p.Err() != nil {
		t.Errorf("killed: %v; error: %v", p.Killed(), p.Err())
	}
}
