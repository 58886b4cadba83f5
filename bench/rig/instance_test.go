package rig

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
)

// alone lets afl-fuzz run in a container, without a screen, on a busy machine.
var alone = []string{"AFL_NO_AFFINITY=1", "AFL_SKIP_CPUFREQ=1", "AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1", "AFL_NO_UI=1", "AFL_FORKSRV_INIT_TMOUT=60000"}

// An Instance is one afl-fuzz and its target.
type Instance struct {
	Tool   Tool
	Target []string // command line
	Env    []string
	Args   []string // of afl-fuzz, such as -V 4
	Dir    string   // its working directory; queue and statistics are in Dir/out/default
}

// Out is its output directory.
func (i *Instance) Out() string { return filepath.Join(i.Dir, "out", "default") }

// Start writes the seeds and starts afl-fuzz. Its output goes to the file log in
// Dir.
func (i *Instance) Start(ctx context.Context, seeds ...[]byte) (*exec.Cmd, error) {
	in := filepath.Join(i.Dir, "in")
	if err := os.MkdirAll(in, 0o777); err != nil {
		return nil, err
	}
	for n, seed := range seeds {
		if err := os.WriteFile(filepath.Join(in, strconv.Itoa(n)), seed, 0o666); err != nil {
			return nil, err
		}
	}
	log, err := os.Create(i.log())
	if err != nil {
		return nil, err
	}
	defer log.Close()
	args := append([]string{"-i", in, "-o", filepath.Join(i.Dir, "out")}, i.Args...)
	c := exec.CommandContext(ctx, i.Tool.Path("afl-fuzz"), append(append(args, "--"), i.Target...)...)
	c.Cancel = func() error { return c.Process.Signal(syscall.SIGTERM) } // it ends its target
	c.WaitDelay = 10 * time.Second
	// afl-fuzz takes a variable that begins with AFL_ for a mistake, and pauses for two seconds.
	c.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, EnvTools+"=") })
	c.Env = append(append(c.Env, alone...), i.Env...)
	c.Stdout, c.Stderr = log, log
	return c, c.Start()
}

// Run waits for its end, and returns its statistics.
func (i *Instance) Run(ctx context.Context, seeds ...[]byte) (afl.Stats, error) {
	c, err := i.Start(ctx, seeds...)
	if err != nil {
		return afl.Stats{}, err
	}
	if err := c.Wait(); err != nil {
		return afl.Stats{}, i.Explain(err)
	}
	return i.Stats()
}

func (i *Instance) log() string { return filepath.Join(i.Dir, "log") }

// Explain adds the end of the log to an error.
func (i *Instance) Explain(err error) error {
	text, _ := os.ReadFile(i.log()) // no log, nothing to add
	return fmt.Errorf("afl-fuzz %s: %w\n%s", i.Tool.Version, err, text[max(0, len(text)-2000):])
}

// Stats reads its statistics.
func (i *Instance) Stats() (afl.Stats, error) {
	s, err := afl.ReadStats(i.Out())
	if err != nil {
		err = i.Explain(err)
	}
	return s, err
}
