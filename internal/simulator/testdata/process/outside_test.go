package process

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// The tests in this file run without a seed, and watch from outside what a simulated process can
// do to files, sockets and processes that they have made for it.

// roles are what this program does instead of testing if $ROLE is set.
var roles = map[string]func(args []string) error{
	// pid prints the number of the process, and the seed that it sees.
	"pid": func([]string) error {
		_, err := fmt.Print(os.Getpid(), " ", os.Getenv("IJONGO_SEED"))
		return err
	},
	// shell runs a script.
	"shell": func(args []string) error {
		cmd := exec.Command("sh", append([]string{"-c"}, args...)...)
		out, err := cmd.CombinedOutput()
		os.Stdout.Write(out)
		return err
	},
	"dial": func(args []string) error {
		_, err := net.Dial("unix", args[0])
		return err
	},
	// kill signals a process, its group, and everybody.
	"kill": func(args []string) error {
		pid := must(strconv.Atoi(args[0]))
		own := exec.Command("sleep", "60")
		if err := own.Start(); err != nil {
			return err
		}
		fmt.Println("errors:", syscall.Kill(pid, syscall.SIGKILL), syscall.Kill(-pid, syscall.SIGKILL), syscall.Kill(-1, syscall.SIGKILL))
		return own.Wait()
	},
	// abandon leaves a child and a daemon behind that hold its standard output.
	"abandon": func(args []string) error {
		cmd := shell("env -i setsid sh -c 'sleep 60 &'; sleep 60")
		cmd.Stdout, cmd.SysProcAttr = os.Stdout, &syscall.SysProcAttr{Setpgid: true}
		if err := cmd.Start(); err != nil {
			return err
		}
		fmt.Println("started")
		switch args[0] {
		case "panic":
			panic("as asked")
		case "wait":
			return cmd.Wait()
		}
		return nil
	},
}

func TestMain(m *testing.M) {
	role := roles[os.Getenv("ROLE")]
	if role == nil {
		os.Exit(m.Run())
	}
	if err := role(os.Args[1:]); err != nil {
		fmt.Println("error:", err)
	}
}

// simulated returns the command for this program with a seed, in a role.
func simulated(role string, args ...string) *exec.Cmd {
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), "IJONGO_SEED=1", "ROLE="+role)
	return cmd
}

func needLandlock(t *testing.T) {
	const createRuleset, askVersion = 444, 1
	if version, _, errno := syscall.Syscall(createRuleset, 0, 0, askVersion); errno != 0 || version < 6 {
		t.Skip("needs the Landlock of Linux 6.12")
	}
}

// alive checks that a process has had no fatal signal.
func alive(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	cmd.Process.Signal(syscall.SIGUSR1)
	killedBy(t, cmd, syscall.SIGUSR1)
}

func TestOutsideSignals(t *testing.T) {
	stranger := exec.Command("sleep", "60")
	stranger.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	pid := strconv.Itoa(start(t, stranger).Process.Pid)
	out := string(must(simulated("kill", pid).CombinedOutput()))
	for _, want := range []string{"errors: no such process no such process <nil>\nerror: signal: killed\n", "process " + pid + ": a program can signal only what it has started (called at "} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
	alive(t, stranger)
}

func TestOutsideSignalsOfAChild(t *testing.T) {
	needLandlock(t)
	stranger := start(t, exec.Command("sleep", "60"))
	out := must(simulated("shell", `kill $0`, strconv.Itoa(stranger.Process.Pid)).CombinedOutput())
	if !strings.Contains(string(out), "not permitted") {
		t.Errorf("%s", out)
	}
	alive(t, stranger)
}

func TestOutsideSockets(t *testing.T) {
	name := filepath.Join(t.TempDir(), "socket")
	defer must(net.Listen("unix", name)).Close()
	out := must(simulated("shell", `ROLE=dial "$0" "$1"`, os.Args[0], name).CombinedOutput())
	if !strings.Contains(string(out), "socket: permission denied") || !strings.Contains(string(out), "has no sockets for child processes") {
		t.Errorf("%s", out)
	}
}

// The child of a machine writes below the machine's directory only.
func TestOutsideFiles(t *testing.T) {
	needLandlock(t)
	dir, disk := t.TempDir(), t.TempDir()
	name := filepath.Join(dir, "real")
	if err := errors.Join(os.WriteFile(name, []byte("precious"), 0o644), os.Chtimes(name, time.Unix(1e9, 0), time.Unix(1e9, 0))); err != nil {
		t.Fatal(err)
	}
	cmd := simulated("shell", `rm real; echo x >real; echo x >>real; truncate -s0 real; chmod 755 real; touch real; mv real moved
		ln real link; ln -s real symlink; mkdir new; mkfifo fifo; ln real "$TMPDIR/link" && echo x >"$TMPDIR/link"
		cd "$TMPDIR" && mkdir own && touch own/a && cat "$OLDPWD/real" >own/a 2>/dev/null && mv own/a b && echo "has $(cat b)"`)
	cmd.Dir, cmd.Env = dir, append(cmd.Env, "IJONGO_DISK=root="+disk)
	out := must(cmd.CombinedOutput())
	info, text, entries := must(os.Stat(name)), must(os.ReadFile(name)), must(os.ReadDir(dir))
	if string(text) != "precious" || info.Mode() != 0o644 || info.ModTime().Unix() != 1e9 || len(entries) != 1 || !strings.HasSuffix(string(out), "has precious\n") {
		t.Errorf("%q, %v, %v, %v\n%s", text, info.Mode(), info.ModTime(), entries, out)
	}
}

func TestOutsideNothingOutlivesTheRun(t *testing.T) {
	for _, end := range []string{"exit", "panic", "wait"} {
		r, w, _ := os.Pipe()
		cmd := simulated("abandon", end)
		cmd.Stdout = w
		start(t, cmd)
		w.Close()
		out := bufio.NewReader(r)
		if line, err := out.ReadString('\n'); line != "started\n" {
			t.Fatalf("%s: %q, %v", end, line, err)
		}
		if end == "wait" {
			cmd.Process.Kill()
		}
		r.SetDeadline(time.Now().Add(30 * time.Second))
		if _, err := io.ReadAll(out); err != nil {
			t.Errorf("%s: a descendant is left: %v", end, err)
		}
	}
}

// Children that do the same each time leave the run the same, to the address of an object. One
// that wakes up by itself is reported.
func TestOutsideReplay(t *testing.T) {
	run := func(tests string) string {
		report := filepath.Join(t.TempDir(), "report")
		cmd := simulated("", "-test.v", "-test.run="+tests)
		cmd.Env = append(cmd.Env, "IJONGO_REPORT="+report)
		return string(must(cmd.CombinedOutput())) + string(must(os.ReadFile(report)))
	}
	const tests = "TestChild(Numbers|TimesOut|Converses|Stops)|TestDate"
	if first, second := run(tests), run(tests); first != second || strings.Contains(first, "leak\t") {
		t.Errorf("%s\nand then\n%s", first, second)
	}
	if out := run("TestChildTakesItsTime"); !strings.Contains(out, "sleep in real time") {
		t.Error(out)
	}
}
