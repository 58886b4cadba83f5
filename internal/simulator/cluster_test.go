package simulator

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// runCluster starts machine 0 of a cluster with a seed, which starts the others.
func runCluster(t testing.TB, binary string, seed int) string {
	t.Helper()
	dir := t.TempDir()
	shared := filepath.Join(dir, "shared")
	if err := os.WriteFile(shared, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(shared, abi.SharedSize); err != nil {
		t.Fatal(err)
	}
	t.Setenv("IJONGO_MACHINE", "0:"+shared)
	r := run(t, binary, fmt.Sprint(seed), "")
	if r.code != 0 {
		t.Fatalf("exit code %d\n%s", r.code, r.out)
	}
	return r.out
}

// TestCluster: three machines say every 10 ms who they are. The first is killed after 25 ms
// and started again when that has been noticed: it finds the file that it had. The second
// stands still from 15 to 45 ms. The third does something rare each time, and at 20 ms it goes on
// 20 ms later.
func TestCluster(t *testing.T) {
	binary := build(t, "cluster", true, "build")
	first := runCluster(t, binary, 1)
	heard := map[string][]string{} // who has said something in which 10 ms
	for line := range strings.SplitSeq(strings.TrimSpace(first), "\n") {
		_, text, _ := strings.Cut(line, "harness| ") // after the time
		who, when, _ := strings.Cut(text, " ")
		heard[who] = append(heard[who], when)
	}
	for who, want := range map[string]string{
		"a": "0 1 2 gone", "a'": "2 3 4 5 6 7", "b": "0 1 4 5 6 7", "c": "0 1 2 5 6 7 8",
	} {
		if got := strings.Join(heard[who], " "); got != want {
			t.Errorf("%s was heard at %s, want %s", who, got, want)
		}
	}
	for range 5 {
		if again := runCluster(t, binary, 1); again != first {
			t.Errorf("a second run differs:\n%s\nfirst:\n%s", again, first)
		}
	}
}

// TestNoZombies: a harness waits for the processes that it has started. Where nobody else does,
// as in many containers, there would soon be no process numbers left.
func TestNoZombies(t *testing.T) {
	const setChildSubreaper = 36
	if _, _, err := syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0); err != 0 {
		t.Fatal(err)
	}
	runCluster(t, build(t, "cluster", true, "build"), 1)
	if pid, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); err != syscall.ECHILD {
		t.Errorf("process %d is left (%v)", pid, err)
	}
}

// TestLateFault has one more fault at 60 ms: before, all machines do the same.
func TestLateFault(t *testing.T) {
	binary := build(t, "cluster", true, "build")
	without := turnsBefore(t, binary, 60*time.Millisecond)
	t.Setenv("LATE", "yes")
	with := turnsBefore(t, binary, 60*time.Millisecond)
	if without == "" || with != without {
		t.Errorf("turns with a late fault:\n%s\nwithout:\n%s", with, without)
	}
}

// turnsBefore says who has the turn on each machine until some time.
func turnsBefore(t *testing.T, binary string, end time.Duration) string {
	trace := filepath.Join(t.TempDir(), "turns")
	t.Setenv("IJONGO_TRACE", trace)
	runCluster(t, binary, 1)
	files, err := filepath.Glob(trace + "*") // sorted
	if err != nil {
		t.Fatal(err)
	}
	var turns strings.Builder
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for turn := range strings.Lines(string(text)) {
			at, err := strconv.Atoi(strings.Split(turn, "\t")[2])
			if err != nil {
				t.Fatal(err)
			}
			if time.Duration(at) < end {
				turns.WriteString(turn)
			}
		}
	}
	return turns.String()
}

// TestServers_Slow uses ordinary servers on two machines, while links are cut and machines end.
func TestServers_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary := build(t, "servers", true, "build")
	first := runCluster(t, binary, 1)
	var got []string
	for line := range strings.SplitSeq(strings.TrimSpace(first), "\n") {
		_, text, _ := strings.Cut(line, "| ") // after the time
		got = append(got, text)
	}
	for i, want := range []string{
		"http://a/ 200ms <nil>", // 20 MB, with a gigabit a second
		"a:53 QUESTION <nil>",
		"http://a/ 3s <nil>", // sent again
		`http://a/slow 1s Post "http://a/slow": EOF`,
		`http://a/ 0s Post "http://a/": dial tcp 10.0.0.1:80: connect: connection refused`,
		`http://b/slow 17s Post "http://b/slow": read tcp 10.0.0.100:32771->10.0.0.2:80: read: connection reset by peer`, // the second keep-alive probe is answered
		"http://a/ 0s <nil>",
	} {
		if i >= len(got) || got[i] != want {
			t.Errorf("line %d is not %q:\n%s", i+1, want, first)
			break
		}
	}
	if again := runCluster(t, binary, 1); again != first {
		t.Errorf("a second run differs:\n%s\nfirst:\n%s", again, first)
	}
}

// TestLocksDoNotAllocate: to know who holds a lock must not change when garbage is collected.
func TestLocksDoNotAllocate(t *testing.T) {
	t.Setenv("LOCKS", "1000")
	if out := runCluster(t, build(t, "cluster", true, "build"), 1); !strings.HasSuffix(out, "| 0 allocations\n") {
		t.Error(out)
	}
}

func TestTokensDoNotAllocate(t *testing.T) {
	t.Setenv("TOKENS", "1000")
	if out := runCluster(t, build(t, "cluster", true, "build"), 1); !strings.HasSuffix(out, "| 0 allocations\n") {
		t.Error(out)
	}
}

// BenchmarkTokens takes and returns a token while the simulator follows requests.
func BenchmarkTokens(b *testing.B) {
	binary := build(b, "cluster", true, "build")
	b.Setenv("TOKENS", strconv.Itoa(b.N))
	b.ResetTimer()
	runCluster(b, binary, 1)
}

func TestRememberedCallSite(t *testing.T) {
	t.Setenv("SITES", "2")
	out := runCluster(t, build(t, "cluster", true, "build"), 1)
	if !strings.Contains(out, "| 1 2\n") || !strings.HasSuffix(out, "| 2 2\n") {
		t.Error(out)
	}
}

func BenchmarkCallSite(b *testing.B) {
	binary := build(b, "cluster", true, "build")
	b.Setenv("SITES", strconv.Itoa(b.N))
	b.ResetTimer()
	runCluster(b, binary, 1)
}

// BenchmarkLocks takes and releases two nested locks: in an ordinary process, and in a cluster,
// which knows their holders.
func BenchmarkLocks(b *testing.B) {
	binary := build(b, "cluster", true, "build")
	b.Run("ordinary", func(b *testing.B) {
		b.Setenv("LOCKS", strconv.Itoa(b.N))
		if r := run(b, binary, "", ""); r.code != 0 {
			b.Fatal(r.out)
		}
	})
	b.Run("cluster", func(b *testing.B) {
		b.Setenv("LOCKS", strconv.Itoa(b.N))
		runCluster(b, binary, 1)
	})
}
