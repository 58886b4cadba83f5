//go:build go1.27

package limits

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/testhost"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

func write(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		name = filepath.Join(root, strings.Replace(name, "~", "sys/fs/cgroup", 1))
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

const unified = "30 24 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate"

func TestFree(t *testing.T) {
	for name, c := range map[string]struct {
		files map[string]string
		want  Amount
	}{
		"no procfs": {nil, Amount{None, None}},
		"version 2, with tighter ancestors": {map[string]string{
			"proc/self/cgroup": "0::/pod/box", "proc/self/mountinfo": unified,
			"~/pod/box/memory.max": "max", "~/pod/box/pids.max": "100", "~/pod/box/pids.current": "10",
			"~/pod/memory.max": "1000", "~/pod/memory.current": "900", "~/pod/memory.stat": "file 700\ninactive_file 200\nactive_file 100",
			"~/pod/pids.max": "200", "~/pod/pids.current": "150",
		}, Amount{400, 50}},
		"version 2 in a namespace, beyond memory.high": {map[string]string{
			"proc/self/cgroup": "0::/", "proc/self/mountinfo": unified,
			"~/memory.max": "1000", "~/memory.high": "500", "~/memory.current": "600", "~/pids.max": "max",
		}, Amount{0, None}},
		"outside its namespace": {map[string]string{
			"proc/self/cgroup": "0::/../other", "proc/self/mountinfo": unified, "~/memory.max": "1000",
		}, Amount{None, None}},
		"version 1, of which a container sees its part": {map[string]string{
			"proc/self/cgroup": "5:pids:/my box\n4:cpu,memory:/my box\n0::/",
			"proc/self/mountinfo": `1 0 0:1 /my\040box /sys/fs/cgroup/memory ro - cgroup cgroup rw,cpu,memory` + "\n" +
				`2 0 0:2 /my\040box /sys/fs/cgroup/pids ro master:1 - cgroup cgroup rw,pids` + "\n" +
				`3 0 0:2 /my /elsewhere ro - cgroup cgroup rw,pids`,
			"~/memory/memory.limit_in_bytes": "9223372036854771712", "~/memory/memory.usage_in_bytes": "300",
			"~/memory/memory.stat": "hierarchical_memory_limit 1000\nactive_file 1\ntotal_active_file 50",
			"~/pids/pids.max":      "64", "~/pids/pids.current": "4",
		}, Amount{750, 60}},
		"RLIMIT_NPROC, far away": {map[string]string{
			"proc/self/limits": "Max stack size  8 9 bytes\nMax processes  60000 70000 processes", "proc/loadavg": "0.1 0.2 0.3 2/1000 77",
		}, Amount{None, 59000}},
	} {
		root := t.TempDir()
		write(t, root, c.files)
		if got := read(root).Free(); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestTasksOfUser(t *testing.T) {
	threads, err := os.ReadDir("/proc/self/task")
	if err != nil {
		testhost.Lacks(t, err)
	}
	if got := (&Limits{proc: "/proc"}).tasksOfUser(); got < int64(len(threads)) {
		t.Errorf("%d tasks, and this process alone has %d", got, len(threads))
	}
}

func TestSince(t *testing.T) {
	root := t.TempDir()
	write(t, root, map[string]string{
		"proc/self/cgroup": "0::/pod/box", "proc/self/mountinfo": unified,
		"~/pod/memory.max": "1000", "~/pod/pids.max": "10", "~/pod/box/memory.events": "oom 0\noom_kill 2", "~/pod/pids.events": "max 1",
	})
	l := read(root)
	for _, c := range []struct {
		file, text string
		want       crash.Resource
	}{
		{"~/pod/memory.events", "oom_kill 5", ""}, // in another container of the pod
		{"~/pod/box/memory.events", "oom 1\noom_kill 3", crash.Memory},
		{"~/pod/pids.events", "max 2", crash.Processes},
	} {
		before, e := l.Hits(), new(crash.Error)
		write(t, root, map[string]string{c.file: c.text})
		if errors.As(l.Since(before), &e); e.Lack != c.want {
			t.Errorf("%s: a lack of %q, want %q", c.file, e.Lack, c.want)
		}
	}
}

func TestThrottled(t *testing.T) {
	pressure := func(total string) string {
		return "some avg10=0.00 avg60=0.00 avg300=0.00 total=" + total + "\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=0"
	}
	for name, c := range map[string]struct {
		events, before, after string
		want                  bool
	}{
		"slowed down":              {"high 9", pressure("1000000"), pressure("6000000"), true},
		"only the page cache":      {"high 9", pressure("6000000"), pressure("6010000"), false},
		"below the limit":          {"high 3", pressure("0"), pressure("6000000"), false},
		"a kernel without figures": {"high 9", "", "", true},
	} {
		root := t.TempDir()
		write(t, root, map[string]string{
			"proc/self/cgroup": "0::/pod/box", "proc/self/mountinfo": unified,
			"~/pod/memory.high": "1000", "~/pod/memory.events": "high 3", "~/pod/box/memory.pressure": c.before,
		})
		l := read(root)
		before := l.Hits()
		write(t, root, map[string]string{"~/pod/memory.events": c.events, "~/pod/box/memory.pressure": c.after})
		if err := l.Throttled(before, 10*time.Second); (err != nil) != c.want {
			t.Errorf("%s: got %v", name, err)
		}
		if err := l.Since(before); err != nil {
			t.Errorf("%s: a failure that is no hang would not count: %v", name, err)
		}
	}
}

func TestGuard(t *testing.T) {
	const full = "1073000000" // of 1 GiB
	for name, c := range map[string]struct {
		files map[string]string
		want  bool
	}{
		"nearly full":            {nil, true},
		"swap that is forbidden": {map[string]string{"proc/meminfo": "SwapTotal: 1000 kB", "~/memory.swap.max": "0"}, true},
		"swap":                   {map[string]string{"proc/meminfo": "SwapTotal: 1000 kB", "~/memory.swap.max": "max"}, false},
		"single victims":         {map[string]string{"~/memory.oom.group": "0"}, false},
		"caches":                 {map[string]string{"~/memory.stat": "inactive_file 20000000\nslab_reclaimable 20000000"}, false},
		"only beyond high":       {map[string]string{"~/memory.high": "1000", "~/memory.current": "2000"}, false},
	} {
		root := t.TempDir()
		write(t, root, map[string]string{
			"proc/self/cgroup": "0::/", "proc/self/mountinfo": unified,
			"~/memory.max": "1073741824", "~/memory.current": full, "~/memory.oom.group": "1",
		})
		write(t, root, c.files)
		killed, patience := make(chan struct{}), 100*time.Millisecond
		if c.want {
			patience = time.Minute
		}
		release := read(root).Guard(func() { close(killed) })
		select {
		case <-killed:
		case <-time.After(patience):
		}
		if err := release(); (err != nil) != c.want {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestFit(t *testing.T) {
	need := Amount{100, 10}
	for free, want := range map[Amount]int{{None, None}: 8, {350, None}: 3, {350, 29}: 2, {0, 0}: 1} {
		if got := free.Fit(8, need); got != want {
			t.Errorf("%v: %d, want %d", free, got, want)
		}
	}
}
