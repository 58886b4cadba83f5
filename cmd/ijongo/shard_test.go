package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/s3test"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// TestScriptedShards_Slow runs shards as processes, with an S3 server.
// It waits for their exchanges in real time.
func TestScriptedShards_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Run("faults", testShardFaults)
	t.Run("cluster", testShardCluster)
}

// slowTarget fails on an input that no search finds, and tells what it knows of the credentials.
const slowTarget = `package m

import (
	"bytes"
	"os"
	"slices"
	"testing"
	"time"
)

const fixed = false

func FuzzSlow(f *testing.F) {
	f.Fuzz(func(t *testing.T, data []byte) {
		time.Sleep(2 * time.Millisecond)
		bug := []byte("gub detnalp")
		if slices.Reverse(bug); bytes.HasPrefix(data, bug) && !fixed {
			t.Fatal("broken; the key is ", os.Getenv("AWS_SECRET_ACCESS_KEY"))
		}
	})
}
`

func testShardFaults(t *testing.T) {
	t.Parallel()
	f := newTestFleet(t, t.TempDir())
	f.write("go.mod", "module example.com/m\n\ngo 1.21\n")
	f.write("m_test.go", slowTarget)
	start := func(id string) *shardProcess { return f.start(id, "-job", "night1", "-seed", "1", "-keep-going") }
	one := start("1/3")
	one.await("start", "")
	two := start("2/3")
	two.await("start", "")
	two.await("imported", one.plant("from one"))

	// Both come to a failure, and one shrinks it.
	one.plant("planted bug, with a tail")
	one.await("failure", "")
	two.await("failure", "")

	// The searches outlive the store.
	f.s3.Down.Store(true)
	during := one.plant("during the outage")
	one.await("store-down", "")
	one.await("progress", "")
	f.s3.Down.Store(false)
	one.await("stored", during)
	two.await("imported", during)

	// A shard is killed while it stores, and comes back on another machine.
	var kept string
	for i := range 5 {
		kept = two.plant(fmt.Sprint("before the kill ", i))
		two.await("stored", kept)
	}
	two.plant("in flight")
	two.end(syscall.SIGKILL, -1)
	f.wipe(two.dir)
	again := start("2/3")
	again.await("imported", kept)
	again.await("start", "")
	if seeds := []uint64{one.seed(), two.seed(), again.seed()}; len(slices.Compact(slices.Sorted(slices.Values(seeds)))) != 3 {
		t.Errorf("seeds %v", seeds)
	}
	r := f.status(1)
	if len(r.Failures) != 1 || !r.Failures[0].Minimized || r.Failures[0].Size != len("planted bug") || r.Shards[1].Starts != 2 || r.Tally() != "3 shards: 2 running, 1 missing" {
		t.Errorf("%+v, failures %+v", r, r.Failures)
	}

	// SIGTERM flushes.
	last := one.plant("at the last moment")
	one.end(syscall.SIGTERM, 1)
	again.end(syscall.SIGTERM, 1)
	if n := strings.Count(one.stderr.String()+two.stderr.String(), " shrinks "); n != 1 {
		t.Errorf("%d of two shards have left the shrinking to the other", n)
	}
	f.checkStored(last)
	f.expect(1, "broken; the key is", "replay", f.url)
	f.expect(1, "1 missing", "status", "-markdown", f.url)
	f.expect(0, "FuzzSlow of example.com/m, 3 shards: 2 stopped, 1 missing", "cover", "export", "-html", "-", f.url)
	f.checkSecrets()

	// The next night has the corpus, and finds that the bug is fixed.
	f.write("m_test.go", strings.Replace(slowTarget, "fixed = false", "fixed = true", 1))
	f.wipe(one.dir)
	next := f.start("1/1", "-job", "night2", "-execs", "100")
	next.await("imported", during)
	next.end(0, 0)
	if r := f.status(0); len(r.Others) != 1 || r.Others[0].Rerun != shard.Passed || r.Runs != 100 || r.Job != "night2" {
		t.Errorf("%+v", r)
	}

	// A server that rejects writes is refused before the search.
	reject := func(r *http.Request) (string, int) {
		if r.Method == http.MethodPut {
			return "XAmzContentSHA256Mismatch", http.StatusBadRequest
		}
		return "", 0
	}
	f.s3.Reject.Store(&reject)
	refused := f.start("1/1", "-job", "night3")
	if refused.end(0, 2); len(refused.events) > 0 || !strings.Contains(refused.stderr.String(), "AWS_REQUEST_CHECKSUM_CALCULATION=when_required") {
		t.Errorf("events %v before the refusal", refused.events)
	}
	if f.s3.Pages.Load() == 0 {
		t.Error("no listing had a second page")
	}
}

// One shard goes on from the scenarios of another.
func testShardCluster(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("clusters need Linux")
	}
	t.Parallel()
	pkg, err := filepath.Abs("../../bench/testdata/lock")
	if err != nil {
		t.Fatal(err)
	}
	f := newTestFleet(t, pkg)
	for _, id := range []string{"1/2", "2/2"} {
		f.start(id, "-seed", "1", "-execs", "40", "-seek", "the lock stays shut").end(0, 0)
	}
	r := f.status(0)
	if first, second := r.Shards[0], r.Shards[1]; first.Stored == 0 || first.Adopted != 0 || second.Imported == 0 || second.Adopted == 0 {
		t.Errorf("%+v", r.Shards)
	}
}

// A testFleet is the shards of one test.
type testFleet struct {
	t         *testing.T
	s3        *s3test.Server
	url       string
	pkg, work string
	processes []*shardProcess
}

func newTestFleet(t *testing.T, pkg string) *testFleet {
	s3 := s3test.Start(t)
	return &testFleet{t: t, s3: s3, url: s3.URL("nightly"), pkg: pkg, work: t.TempDir()}
}

func (f *testFleet) check(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *testFleet) write(name, text string) {
	f.check(os.WriteFile(filepath.Join(f.pkg, name), []byte(text), 0o644))
}

// wipe removes the directory of a shard.
func (f *testFleet) wipe(dir string) { f.check(os.RemoveAll(dir)) }

func (f *testFleet) command(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(f.t.Context(), "ijongo", args...)
	cmd.Dir = f.pkg
	cmd.Env = slices.Concat(os.Environ(), f.s3.Env(), []string{"AWS_MAX_ATTEMPTS=1", shard.EnvJob + "=", "GOFLAGS=" + os.Getenv("GOFLAGS") + " " + trimpath})
	return cmd
}

// expect runs a command that must end with an exit code and print a text, and returns its output.
func (f *testFleet) expect(code int, text string, args ...string) []byte {
	f.t.Helper()
	var stderr bytes.Buffer
	cmd := f.command(args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if cmd.ProcessState.ExitCode() != code || !bytes.Contains(out, []byte(text)) {
		f.t.Fatalf("ijongo %q: %v, want exit code %d and %q:\n%.5000s%s", args, err, code, text, out, &stderr)
	}
	return out
}

func (f *testFleet) status(code int) (r *shard.Result) {
	f.t.Helper()
	f.check(json.Unmarshal(f.expect(code, "", "status", "-json", f.url), &r))
	return r
}

// checkStored checks that the store has the named entries, and all that shards have reported.
func (f *testFleet) checkStored(names ...string) {
	merged := filepath.Join(f.work, "merged")
	f.expect(0, "are new in", "merge", "-o", merged, f.url)
	f.expect(0, "0 inputs and 0 failures are new", "merge", merged, f.url)
	files, err := corpus.AllFiles(merged)
	f.check(err)
	for _, p := range f.processes {
		for _, e := range p.events {
			if e.Type == "stored" {
				names = append(names, e.Data.Entries...)
			}
		}
	}
	for _, name := range names {
		if !slices.ContainsFunc(files, func(file corpus.File) bool { return file.Name == name }) {
			f.t.Errorf("entry %s is not in the store", name)
		}
	}
}

// checkSecrets looks for credentials in what the shards have printed, kept and stored.
func (f *testFleet) checkSecrets() {
	look := func(where string, data []byte) {
		if bytes.Contains(data, []byte(s3test.SecretKey)) || bytes.Contains(data, []byte(s3test.AccessKey)) {
			f.t.Errorf("%s has a credential", where)
		}
	}
	for _, p := range f.processes {
		look("a log", p.stderr.Bytes())
	}
	f.check(filepath.WalkDir(f.work, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		look(path, data)
		return err
	}))
}

// A shardProcess is ijongo fuzz -store.
type shardProcess struct {
	*testFleet
	cmd    *exec.Cmd
	dir    string
	stderr bytes.Buffer
	wait   func() // for the end of the process

	incoming chan shardEvent
	events   []shardEvent // received so far
}

type shardEvent struct {
	Type string
	Data struct {
		Entries []string
		Seed    uint64
	}
}

func (f *testFleet) start(id string, flags ...string) *shardProcess {
	p := &shardProcess{testFleet: f, dir: filepath.Join(f.work, id[:1]), incoming: make(chan shardEvent, 1<<16)}
	p.cmd = f.command(slices.Concat([]string{"fuzz", "-json", "-workers", "1", "-sync", "100ms", "-shard", id, "-store", f.url, "-dir", p.dir}, flags, []string{"."})...)
	p.cmd.Stderr = &p.stderr
	stdout, err := p.cmd.StdoutPipe()
	f.check(err)
	f.check(p.cmd.Start())
	var reader sync.WaitGroup
	reader.Go(func() {
		defer close(p.incoming)
		lines := bufio.NewScanner(stdout)
		for lines.Buffer(nil, 1<<24); lines.Scan(); {
			var e shardEvent
			if json.Unmarshal(lines.Bytes(), &e) == nil { // a kill may cut the last line
				p.incoming <- e
			}
		}
	})
	p.wait = sync.OnceFunc(func() {
		reader.Wait()
		_ = p.cmd.Wait() // end looks at the exit code
	})
	f.t.Cleanup(func() {
		if p.wait(); f.t.Failed() {
			f.t.Logf("shard %s:\n%s", id, &p.stderr)
		}
	})
	f.processes = append(f.processes, p)
	return p
}

// await waits for an event of a type, with the named entry if there is one. An event
// without entries has to be a new one.
func (p *shardProcess) await(kind, entry string) {
	p.t.Helper()
	matches := func(e shardEvent) bool {
		return e.Type == kind && (entry == "" || slices.Contains(e.Data.Entries, entry))
	}
	if entry != "" && slices.ContainsFunc(p.events, matches) {
		return
	}
	timeout := time.After(8 * time.Minute) // the first event follows a build
	for {
		select {
		case e, ok := <-p.incoming:
			if !ok {
				p.t.Fatalf("the shard has ended without %s %s", kind, entry)
			}
			if p.events = append(p.events, e); matches(e) {
				return
			}
		case <-timeout:
			p.t.Fatalf("no %s %s", kind, entry)
		}
	}
}

func (p *shardProcess) seed() uint64 {
	return p.events[slices.IndexFunc(p.events, func(e shardEvent) bool { return e.Type == "start" })].Data.Seed
}

// plant adds an entry to the shard's corpus, as another fuzzer in its directory would.
func (p *shardProcess) plant(entry string) (name string) {
	queue, err := corpus.OpenQueue(p.dir, "planted")
	p.check(err)
	file, err := queue.Add([]byte(entry))
	p.check(err)
	return file.Name
}

// end sends a signal, unless that is 0, and waits for the exit code.
func (p *shardProcess) end(signal syscall.Signal, code int) {
	p.t.Helper()
	if signal != 0 {
		p.check(p.cmd.Process.Signal(signal))
	}
	for e := range p.incoming {
		p.events = append(p.events, e)
	}
	if p.wait(); p.cmd.ProcessState.ExitCode() != code {
		p.t.Fatalf("%v, want exit code %d", p.cmd.ProcessState, code)
	}
}
