package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// A runner makes runs, one after the other.
type runner struct {
	*Cluster
	test   string
	folder folder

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
	v, err := r.play(input)
	if err == nil && (r.host == nil || !r.searches) {
		err = r.clear()
	}
	if err != nil {
		t.Fatalf("cluster.Fuzz: %v", err)
	}
	if v != nil {
		ijon.ViolatedIn(v.check, v.state)
		fuzz.Fatal(t, v.check+": "+v.detail)
	}
}

// play makes the run and takes over its feedback.
func (r *runner) play(input []byte) (*violation, error) {
	s := r.read(input)
	v, output, err := r.once(s, input, false)
	if err != nil {
		return nil, err
	}
	if err := collect(r.folder.touched(), s.number); err != nil {
		return nil, err
	}
	for range s.events {
		ijon.Step()
	}
	sum, err := r.folder.summary()
	if err != nil {
		return nil, err
	}
	ijon.Run{}.SetWork(sum.Turns)
	if ijon.Tracing() {
		err = r.trace(s, input, v, output)
	}
	return v, err
}

// trace logs the timeline of the run that has just been. Programs that print their
// annotations do more, so that takes another run, which counts if it ends alike.
func (r *runner) trace(s *schedule, input []byte, v *violation, output []byte) error {
	last, err := r.folder.end()
	if err != nil {
		return err
	}
	names := r.plan(s).names
	packets, err := r.folder.packets(names)
	if err != nil {
		return err
	}
	if len(ijon.Annotations()) > 0 {
		again, annotated, err := r.once(s, input, true)
		if err != nil {
			return err
		}
		if again.key() == v.key() {
			output = annotated
			if packets, err = r.folder.packets(names); err != nil {
				return err
			}
		} else {
			last = append(last, "without annotations: if the machines print them, the run ends otherwise")
		}
	}
	timeline(append(output, packets...))
	for _, line := range last {
		ijon.Logf("%s", line)
	}
	return nil
}

// once makes a run.
func (r *runner) once(s *schedule, input []byte, annotated bool) (v *violation, output []byte, err error) {
	if r.OneProcess {
		return r.inOne(s, input, annotated)
	}
	return r.verdict(r.start(s, input, annotated))
}

// verdict reads what has come of a run that could be made.
func (r *runner) verdict(ended *os.ProcessState, err error) (v *violation, output []byte, _ error) {
	if err != nil {
		return nil, nil, err
	}
	if output, err = os.ReadFile(r.folder.output()); err != nil {
		return nil, nil, err
	}
	v, err = r.judge(ended, output)
	return v, output, err
}

// start starts the harness and waits for its end.
func (r *runner) start(s *schedule, input []byte, annotated bool) (*os.ProcessState, error) {
	cmd, output, err := r.harness(s.seed)
	if err != nil {
		return nil, err
	}
	defer output.Close()
	if err := r.folder.prepare(input, annotated); err != nil {
		return nil, err
	}
	var exit *exec.ExitError
	if err := runTogether(cmd); err != nil && !errors.As(err, &exit) {
		return nil, err
	}
	return cmd.ProcessState, nil
}

// prepare writes what a run needs.
func (f folder) prepare(input []byte, annotated bool) error {
	if err := os.WriteFile(f.input(), input, 0o600); err != nil {
		return err
	}
	return os.WriteFile(f.annotated(), []byte(strconv.FormatBool(annotated)[:1]), 0o600)
}

// harness makes a new folder, and returns the command of the harness and the file for its output.
func (r *runner) harness(seed uint64) (*exec.Cmd, *os.File, error) {
	if err := r.clear(); err != nil {
		return nil, nil, err
	}
	if err := os.Mkdir(string(r.folder), 0o700); err != nil {
		return nil, nil, err
	}
	if err := makeSparse(r.folder.machines()); err != nil {
		return nil, nil, err
	}
	packets := "/" // a name of the same length, so that the processes have the same memory
	if ijon.Tracing() {
		packets = "+"
	}
	env := []string{fmt.Sprintf("%s=%020d", abi.EnvSeed, seed), abi.EnvMachine + "=0:" + r.folder.machines(),
		abi.EnvReport + "=" + packets + r.folder.report(), abi.EnvRun + "=" + string(r.folder),
		fmt.Sprintf("%s=%020dns", abi.EnvRecovery, r.Recovery), wire.EnvKnown + "=" + os.Getenv(wire.EnvKnown)}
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

// end returns the last lines of the timeline: what may be another one in the next run, and
// a hash of all decisions.
func (f folder) end() (lines []string, err error) {
	err = f.reports("leak", func(machine string, fields []string) {
		lines = append(lines, "the next run may differ: "+machine+" "+fields[0])
	})
	if err != nil {
		return nil, err
	}
	sum, err := f.summary()
	return append(lines, fmt.Sprintf("%.6f end of run %016x", time.Duration(sum.Now).Seconds(), sum.Hash)), err
}

func (f folder) summary() (sum abi.Summary, err error) {
	file, err := os.Open(f.machines())
	if err != nil {
		return sum, err
	}
	defer file.Close()
	err = binary.Read(file, binary.LittleEndian, &sum)
	return sum, err
}

// packets returns a line for each packet with data, at the time when it arrives:
//
//	1.250301 a->b| GET /register HTTP/1.1
func (f folder) packets(names []string) (lines []byte, err error) {
	err = f.reports("packet", func(_ string, fields []string) {
		if len(fields) < 5 { // half of a line, by a process that has crashed
			return
		}
		from, _ := strconv.Atoi(fields[0])
		to, _ := strconv.Atoi(fields[1])
		at, _ := strconv.ParseInt(fields[2], 10, 64)
		text := strings.TrimRight(fields[4], " ")
		if text == "" {
			text = fields[3] + " bytes"
		} else if text[0] == ' ' { // names among them
			text = fields[3] + " bytes:" + text
		}
		lines = append(lines, fmt.Sprintf("%.6f %s->%s| %s\n", time.Duration(at).Seconds(), names[from], names[to], text)...)
	})
	return lines, err
}

// reports calls f for each line of a kind in the reports of the simulation, with the
// machine that it is of and its other fields.
func (f folder) reports(kind string, each func(machine string, fields []string)) error {
	files, err := filepath.Glob(f.report() + "*")
	if err != nil {
		return err
	}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		for _, line := range strings.Split(string(text), "\n") {
			if fields := strings.Split(line, "\t"); fields[0] == kind && len(fields) > 1 {
				each(machineOf(name[len(f.report()):]), fields[1:])
			}
		}
	}
	return nil
}

// machineOf is the machine of which a process has written a file that ends in .NAME.N
func machineOf(suffix string) string {
	if parts := strings.Split(suffix, "."); len(parts) == 3 {
		return parts[1]
	}
	return harnessName
}

// A violation is a check that does not hold.
type violation struct{ check, state, detail string }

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
		text, err = []byte(harnessCheck+"\n"+ended.String()), nil
	}
	if err != nil {
		return nil, err
	}
	lines := strings.SplitN(string(text), "\n", 2)
	v := &violation{check: lines[0], detail: lines[1]}
	if v.check == exitCheck || v.check == harnessCheck {
		var report string
		v.state, report = lastFault(output)
		v.detail += "\n" + report
	}
	return v, nil
}
