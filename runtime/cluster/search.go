package cluster

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// search lets an engine, or plain go test, make runs.
func (c *Cluster) search(f *testing.F) {
	f.Helper()
	if os.Getenv(abi.EnvRun) != "" {
		f.Fatal("cluster.Fuzz: the simulation has not begun")
	}
	r := &runner{Cluster: c, test: f.Name(), folder: folderOf(os.Getpid())}
	tidy()
	text, engine := os.LookupEnv(wire.EnvConfig)
	simulates := engine || r.simulates()
	if !engine {
		announceLeftOut(f.Name(), simulates)
	}
	if !simulates {
		f.Skipf("this needs a simulated cluster (write: ijongo fuzz -run '^%s$' .)", f.Name())
	}
	var config wire.Config
	json.Unmarshal([]byte(text), &config) // there may be none, and Hook says what is wrong with one
	r.memLimit, r.oomKills = config.MemLimit, crash.OOMKills()
	r.searches = config.Mode == wire.Search || os.Getenv(abi.EnvReuse) != ""
	cacheInHugePages("/proc/self/exe")
	for _, m := range c.machines {
		for _, path := range m.versions {
			if _, err := os.Stat(built(path)); err != nil {
				f.Fatalf("cluster.Fuzz: machine %s: %v (ijongo fuzz builds programs whose path is a string literal)", m.name, err)
			}
			cacheInHugePages(built(path))
		}
	}
	if config.Mode == wire.Search && config.Steer != "" && config.Steer != wire.SteerOff {
		r.steerer = r.newSteerer(config)
		fuzz.Steer(r.steerer)
	}
	go r.explainHang()
	dismiss, err := startJanitor()
	if err != nil {
		f.Fatalf("cluster.Fuzz: %v", err)
	}
	r.shelf = r.newShelf(config)
	fuzz.Charge(r.shelf.cpu)
	f.Cleanup(func() {
		defer dismiss()
		if err := also(also(r.clear(), r.shelf.close()), r.folder.removeAll()); err != nil {
			f.Errorf("cluster.Fuzz: %v", err)
		}
	})
	layout := c.spec().Layout()
	if config.Mode == wire.Describe {
		if layout.Note, err = r.note(); err != nil {
			f.Fatalf("cluster.Fuzz: %v", err)
		}
	}
	if config.Target == f.Name() { // not for AFL++, which maps its memory over the program's counters
		ijon.Remote()
	}
	ijon.Schedule(layout)
	f.Add([]byte(nil)) // a run without faults
	fuzz.Hook(f)(r.run)
}

// simulates reports whether this program was built with the simulation: then it writes
// a report.
func (r *runner) simulates() bool {
	if os.Mkdir(string(r.folder), 0o700) != nil {
		return false
	}
	defer os.RemoveAll(string(r.folder))
	report := r.folder.file("report")
	cmd, err := command("^$", abi.EnvSeed+"=1", abi.EnvReport+"="+report)
	if err != nil || cmd.Run() != nil {
		return false
	}
	_, err = os.Stat(report)
	return err == nil
}

// built is the file of a program, which is beside this one.
func built(path string) string {
	self, err := os.Executable()
	must(err)
	return filepath.Join(filepath.Dir(self), "programs", path)
}

// command starts this program again, with an environment that is the same in a search
// and in a replay.
func command(test string, env ...string) (*exec.Cmd, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(self, "-test.run="+test, "-test.timeout=0")
	for _, v := range os.Environ() {
		if !strings.HasPrefix(v, abi.EnvPrefix) && !strings.HasPrefix(v, "GOMEMLIMIT=") && !strings.HasPrefix(v, "GOGC=") {
			cmd.Env = append(cmd.Env, v)
		}
	}
	cmd.Env = append(cmd.Env, env...)
	cmd.SysProcAttr = attributes()
	return cmd, nil
}
