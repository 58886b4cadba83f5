package trial

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/afl"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// An aflRun is one afl-fuzz and its target.
type aflRun struct {
	target  campaign.Target
	setup   afl.Instance
	use     Use
	mutator string // shared object
	dir     string
	cmd     *exec.Cmd
	printed bytes.Buffer
	tally   *afl.Tally
	ended   chan struct{}
	cost    Cost
}

// RunAFL runs a campaign of afl-fuzz, started as ijongo fuzz -engine afl starts
// it, on the target of our own engine. The first input that it reports as a crash
// or a hang is run again alone.
func (s *Build) RunAFL(ctx context.Context, tool *rig.Tool, t campaign.Target, p Plan) (c Campaign, err error) {
	c = Campaign{Measure: p.Measure, Subject: s.Name, Arm: p.Arm.Name, Seed: p.Seed, Budget: p.Budget}
	t.Env = append(slices.Clone(t.Env), s.Env...)
	h := &aflRun{target: t, use: p.Arm.mutator, ended: make(chan struct{})}
	if h.dir, err = os.MkdirTemp(s.dir, "afl-"); err != nil {
		return c, err
	}
	defer os.RemoveAll(h.dir)
	desc, err := h.prepare(ctx, p)
	if err != nil {
		return c, err
	}
	if err := s.useMutator(ctx, h, desc); err != nil {
		return c, err
	}
	defer h.tally.Close()
	if err := h.start(tool); err != nil {
		return c, err
	}
	input, err := h.follow(ctx, p)
	if err != nil {
		return c, fmt.Errorf("%s: %s: %w", s.Name, p.Arm.Name, err)
	}
	c.Cost, c.Runs = h.cost, h.tally.Runs()
	if c.Events > p.Budget {
		c.Events, input = p.Budget, nil
	}
	oracle, err := h.confirm(ctx, &c, input)
	if err != nil {
		return c, err
	}
	return c, s.Control.review(ctx, s, &c, find{input, oracle})
}

// mostCPU is the CPU time per event of the budget at which a campaign ends: fifty
// times that of random search. It stops a search whose runs play no events.
const mostCPU = 100 * time.Microsecond

// prepare writes the seeds and sets up the instance.
func (h *aflRun) prepare(ctx context.Context, p Plan) (*wire.Description, error) {
	desc, err := campaign.Describe(ctx, h.target, campaign.DefaultTimeout)
	if err != nil {
		return nil, err
	}
	if h.setup, err = Instance(h.target, desc, p.Seed, h.dir); err != nil {
		return nil, err
	}
	h.setup.Feedback = p.Arm.feedback
	h.tally, err = afl.CreateTally(h.setup.Tally)
	return desc, err
}

// Instance is afl-fuzz as ijongo fuzz -engine afl starts it. Its sync directory dir
// has the inputs to begin with.
func Instance(t campaign.Target, desc *wire.Description, seed uint64, dir string) (i afl.Instance, err error) {
	in := filepath.Join(dir, "in")
	if err := os.Mkdir(in, 0o777); err != nil {
		return i, err
	}
	for n, input := range campaign.Seeds(desc, seed) {
		if err := os.WriteFile(filepath.Join(in, fmt.Sprint(n)), input, 0o666); err != nil {
			return i, err
		}
	}
	return afl.Instance{
		Name: "afl0", Sync: dir, Seeds: in, Seed: seed, Timeout: campaign.DefaultTimeout, MemLimit: t.MemLimit,
		Target:  t.Command(),
		Records: desc.Record > 0, Tally: filepath.Join(dir, "tally"),
	}, nil
}

// useMutator gives afl-fuzz our mutator, which is built once.
func (s *Build) useMutator(ctx context.Context, h *aflRun, desc *wire.Description) error {
	if h.use == Unused {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.mutator == "" {
		path := filepath.Join(s.dir, "mutator.so")
		if err := build.Mutator(ctx, &desc.Layout, path); err != nil {
			return err
		}
		s.mutator = path
	}
	h.mutator = s.mutator
	return nil
}

// Command starts afl-fuzz for an instance, with or without our mutator.
func Command(ctx context.Context, tool *rig.Tool, t campaign.Target, i afl.Instance, use Use, mutator string, env ...string) *exec.Cmd {
	env = append(append(os.Environ(), t.Env...), env...)
	switch use {
	case Beside:
		env = append(env, "AFL_CUSTOM_MUTATOR_LIBRARY="+mutator)
	case Only:
		i.Mutator = mutator // without its own, as ijongo fuzz starts it
	}
	c := exec.CommandContext(ctx, tool.Path("afl-fuzz"), i.Args()...)
	c.Dir, c.Env = t.Dir, i.Env(env)
	return c
}

// ending makes afl-fuzz end with the first crash, so that later events are not
// counted, and accept seeds that crash.
var ending = []string{"AFL_BENCH_UNTIL_CRASH=1", "AFL_CRASHING_SEEDS_AS_NEW_CRASH=1"}

func (h *aflRun) start(tool *rig.Tool) error {
	h.cmd = Command(context.Background(), tool, h.target, h.setup, h.use, h.mutator, ending...) // end ends it
	h.cmd.Stdout, h.cmd.Stderr = &h.printed, &h.printed
	h.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	h.cmd.WaitDelay = time.Second
	if err := h.cmd.Start(); err != nil {
		return err
	}
	go func() {
		h.cmd.Wait() // the state says more than the error
		close(h.ended)
	}()
	return nil
}

// follow waits for a failure or the end of the budget, and returns the failing
// input, or nil. If nothing was found, the CPU time is as it was when afl-fuzz was
// last looked at: that of the target is lost when the target ends.
func (h *aflRun) follow(ctx context.Context, p Plan) (input []byte, err error) {
	look := time.NewTicker(100 * time.Millisecond)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			h.end()
			return nil, ctx.Err()
		case <-look.C:
			h.spend(rig.CPU(h.cmd.Process.Pid))
			if h.within(p.Budget) && len(h.failures()) == 0 {
				continue
			}
			h.end()
		case <-h.ended:
		}
		state := h.cmd.ProcessState
		h.spend(state.UserTime() + state.SystemTime())
		input, err = h.first()
		if input == nil && err == nil && h.within(p.Budget) {
			err = fmt.Errorf("afl-fuzz ended (%v)\n%s", state, afl.LastLines(afl.Plain(h.printed.String())))
		}
		return input, err
	}
}

// spend updates the cost. CPU time is measured in two ways, each of which may miss
// a process, so the higher one counts.
func (h *aflRun) spend(cpu time.Duration) {
	h.cost = Cost{float64(h.tally.Events()), max(h.cost.CPU, cpu.Seconds())}
}

// within reports whether some of the budget is left.
func (h *aflRun) within(budget float64) bool {
	return h.cost.Events < budget && h.cost.CPU < budget*mostCPU.Seconds()
}

// end ends afl-fuzz in order, so that it ends its target too.
func (h *aflRun) end() {
	h.cmd.Process.Signal(syscall.SIGTERM) // it may have ended
	select {
	case <-h.ended:
	case <-time.After(10 * time.Second):
		syscall.Kill(-h.cmd.Process.Pid, syscall.SIGKILL)
		<-h.ended
	}
}

// failures are the files of inputs that afl-fuzz reports as failing.
func (h *aflRun) failures() (paths []string) {
	for _, kind := range []string{"crashes", "hangs"} {
		more, _ := filepath.Glob(filepath.Join(h.dir, "afl0", kind, "id:*")) // the pattern is good
		paths = append(paths, more...)
	}
	return paths
}

// first is the input that failed first.
func (h *aflRun) first() ([]byte, error) {
	paths := h.failures()
	if len(paths) == 0 {
		return nil, nil
	}
	return os.ReadFile(paths[0])
}

// confirm runs the input again, alone, and returns the oracle that it violates.
func (h *aflRun) confirm(ctx context.Context, c *Campaign, input []byte) (oracle string, err error) {
	if input == nil {
		return "", nil
	}
	r := campaign.NewRunner(h.target, campaign.DefaultTimeout)
	defer r.Fresh()
	o, err := r.Run(ctx, input, false)
	switch {
	case err != nil:
	case o.Fault == wire.OK:
		c.Note = "a failure that did not come again"
	default:
		c.Found, c.Key = true, o.Key
	}
	return o.Oracle, err
}
