package cluster

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A runner makes runs, one after the other.
type runner struct {
	*Cluster
	test    string
	folder  folder
	steerer *steerer  // of a search by protocol states
	head    *abi.Head // of the run in the folder, if there is one
	live    *live
	shelf   *shelf

	memLimit int64  // of each process; 0 is none
	oomKills uint64 // of the host, before the first run
	unplayed int    // inputs since the latest run began

	// Of a cluster in one process:
	host     *host     // nil between two runs, unless it searches
	searches bool      // its runs need not be the same in a new process
	picked   bool      // the trial is over
	alone    bool      // each run has a new one
	deadline time.Time // for runs; zero is no limit
}

// run is one run: it starts the harness, waits for its end, and takes over what the
// processes have touched.
func (r *runner) run(t *testing.T, input []byte) {
	t.Helper()
	play := r.play
	if r.steerer != nil {
		play = r.steerer.play
	}
	v, err := play(input)
	if err == nil && (r.host == nil || !r.searches) {
		err = r.clear()
	}
	if err == nil {
		err = r.countInput()
	}
	if err != nil {
		fuzz.Abort(t, crash.Explain(fmt.Errorf("cluster.Fuzz: %w", err)))
	}
	if v != nil {
		ijon.ViolatedIn(v.check, v.state)
		fuzz.FormerKey(v.former)
		fuzz.Fatal(t, v.text())
	}
}

// A job is an input, ready to run.
type job struct {
	*script
	scenario *scenario.Scenario
	event    func(at time.Duration) int // the one that is current at some time
	written  bool                       // the input is the text of the scenario
}

// prepare reads an input: a schedule, or the text of a scenario.
func (c *Cluster) prepare(input []byte) (*job, *scenario.Error) {
	j := &job{event: func(time.Duration) int { return 0 }, written: scenario.Is(input)}
	var mistake *scenario.Error
	if j.written {
		var err error
		if j.scenario, err = scenario.Parse(input); errors.As(err, &mistake) {
			return j, mistake
		}
	} else {
		s := c.spec().Decode(input)
		j.scenario, j.event = s.Scenario(), s.EventAt
		j.scenario.Date = os.Getenv(abi.EnvDate)
	}
	j.script, mistake = c.compile(j.scenario)
	return j, mistake
}

// play makes the run, takes over its feedback, and reports to the campaign.
func (r *runner) play(input []byte) (*violation, error) {
	played := &wire.Played{Machines: r.roster()[1:], Go: runtime.Version(), DefaultFaults: r.defaultFaults}
	fuzz.Report(played)
	j, refused := r.prepare(input)
	if refused != nil {
		played.Refused = mistake(j.scenario, refused)
		return nil, nil
	}
	j.watch.Census = fuzz.Census()
	v, output, err := r.onceBy(fuzz.Shortcut(), j, played)
	if err != nil {
		return nil, err
	}
	sum, err := r.takeOver(j)
	if err != nil {
		return nil, err
	}
	played.Acted = deskOf(r.head).status.times()
	played.Digest = wire.Digest{Length: sum.Now, Turns: sum.Turns, Output: crc32.ChecksumIEEE(output)}
	if played.Hash = sum.Hash; j.written || j.watch.Census {
		t := readTranscript(output, r.roster(), j.scenario)
		played.Missed = t.missedStep(&deskOf(r.head).values)
		if played.Idle = t.idleSteps(len(played.Acted), v == nil); j.watch.Census {
			played.Records, played.Scenario = inOrder(ofCensus(t.records)), string(j.scenario.Format())
		}
	}
	if ijon.Tracing() && !j.watch.Census {
		played.Records, err = r.trace(j, v, output)
	}
	return v, err
}

// takeOver makes the feedback of the run that has just ended that of this process.
func (r *runner) takeOver(j *job) (abi.Summary, error) {
	if err := collect(r.folder.touched(), j.event); err != nil {
		return abi.Summary{}, err
	}
	for i := 1; i < j.length; i++ { // the last step of a schedule is no event
		ijon.Step()
	}
	sum, err := r.folder.summary()
	ijon.Run{}.SetWork(sum.Turns)
	return sum, err
}

// once makes a run.
func (r *runner) once(j *job) (v *violation, output []byte, err error) {
	if r.OneProcess {
		return r.inOne(j)
	}
	return r.verdict(r.whole(j))
}

// verdict reads what has come of a run that could be made.
func (r *runner) verdict(ended *os.ProcessState, err error) (v *violation, output []byte, _ error) {
	if err != nil {
		return nil, nil, err
	}
	if output, err = os.ReadFile(r.folder.output()); err != nil {
		return nil, nil, err
	}
	if err := r.ownFault(ended, output); err != nil {
		return nil, nil, err
	}
	if ijon.Tracing() {
		if output, err = r.folder.appendLate(output, len(r.machines)); err != nil {
			return nil, nil, err
		}
	}
	if v, err = r.judge(ended, output); v != nil {
		err = r.folder.full()
	}
	return v, output, err
}

// whole makes a run from its start to its end, and returns how the harness has ended.
func (r *runner) whole(j *job) (*os.ProcessState, error) {
	l, err := r.begin(j, nil)
	if err != nil {
		return nil, err
	}
	return l.finish()
}

// readyProcesses prepares a run with a process for each machine. Play makes it.
func (r *runner) readyProcesses(j *job) (play func() (*os.ProcessState, error), err error) {
	cmd, output, err := r.harness(j.seed, j.scenario.Date)
	if err != nil {
		return nil, err
	}
	return func() (*os.ProcessState, error) {
		defer output.Close()
		var exit *exec.ExitError
		if err := runTogether(cmd); err != nil && !errors.As(err, &exit) {
			return nil, err
		}
		return cmd.ProcessState, nil
	}, nil
}

// harness makes a new folder, and returns the command of the harness and the file for its output.
func (r *runner) harness(seed uint64, date string) (*exec.Cmd, *os.File, error) {
	if err := r.clear(); err != nil {
		return nil, nil, err
	}
	if err := os.Mkdir(string(r.folder), 0o700); err != nil {
		return nil, nil, err
	}
	if err := makeSparse(r.folder.machines()); err != nil {
		return nil, nil, err
	}
	var err error
	if r.head, err = mapHead(r.folder.machines()); err != nil {
		return nil, nil, err
	}
	packets := "/" // a name of the same length, so that the processes have the same memory
	if ijon.Tracing() && len(r.protocols) > 0 {
		packets = "*"
	} else if ijon.Tracing() {
		packets = "+"
	}
	env := []string{fmt.Sprintf("%s=%020d", abi.EnvSeed, seed), abi.EnvMachine + "=0:" + r.folder.machines(),
		abi.EnvReport + "=" + packets + r.folder.report(), abi.EnvRun + "=" + string(r.folder),
		fmt.Sprintf("%s=%020dns", abi.EnvRecovery, r.Recovery), wire.EnvKnown + "=" + os.Getenv(wire.EnvKnown)}
	if date == "" {
		date = abi.FixedDate
	}
	env = append(env, abi.EnvDate+"="+date)
	if turns := os.Getenv(abi.EnvTurns); turns != "" {
		env = append(env, abi.EnvTrace+"="+turns)
	}
	cmd, err := command("^"+r.test+"$", env...)
	if err != nil {
		return nil, nil, err
	}
	output, err := os.OpenFile(r.folder.output(), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	cmd.Stdout, cmd.Stderr = output, output
	return cmd, output, err
}

func makeSparse(name string) error {
	if err := os.WriteFile(name, nil, 0o600); err != nil {
		return err
	}
	return os.Truncate(name, abi.SharedSize)
}

// A violation is a check that does not hold.
type violation struct {
	check, state, detail string

	report string // of the panic that has ended a process, or ""
	former string // the key that earlier releases gave it, if that is another
}

// text describes it. That of an annotation begins with its own words.
func (v *violation) text() string {
	if v.check == annotationCheck {
		return v.report + "\n\n" + v.check + ": " + v.detail
	}
	return strings.TrimSuffix(v.check+": "+v.detail+"\n"+v.report, "\n")
}

// key is what failures are grouped by; nothing if there is none.
func (v *violation) key() string {
	if v == nil {
		return ""
	}
	return v.check + " " + v.state
}

// judge returns the check that did not hold, or nil. The one process of a cluster ends only
// if something is wrong.
func (r *runner) judge(ended *os.ProcessState, output []byte) (*violation, error) {
	text, err := os.ReadFile(r.folder.result())
	if errors.Is(err, fs.ErrNotExist) {
		if ended == nil || ended.Success() && !r.OneProcess {
			return nil, nil
		}
		text, err = []byte(harnessCheck+"\n\n"+ended.String()), nil
	}
	if err != nil {
		return nil, err
	}
	lines := strings.SplitN(string(text), "\n", 3)
	if len(lines) < 3 {
		return nil, fmt.Errorf("%s is truncated", r.folder.result())
	}
	v := &violation{check: lines[0], state: lines[1], detail: lines[2]}
	if former := formerGist(v.state, r.roster()); former != v.state {
		v.former = ijon.ViolationKey(v.check, former)
	}
	if v.state == "" && (v.check == exitCheck || v.check == harnessCheck || v.check == annotationCheck) {
		v.state, v.report = lastFault(output)
	}
	if v.check == harnessCheck && deskOf(r.head).status.violator.has(0) {
		v.check, v.detail = annotationCheck, "not on "+harnessName
	}
	if v.state == "" && v.check == exitCheck {
		v.state = "without a message"
	}
	return v, nil
}
