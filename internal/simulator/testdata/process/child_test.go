package process

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func start(t *testing.T, cmd *exec.Cmd) *exec.Cmd {
	t.Helper()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Process.Kill(); cmd.Wait() })
	return cmd
}

func shell(script string) *exec.Cmd { return exec.Command("sh", "-c", script) }

// killedBy waits for a child, and checks what has ended it.
func killedBy(t *testing.T, cmd *exec.Cmd, want syscall.Signal) {
	t.Helper()
	err := cmd.Wait()
	if cmd.ProcessState == nil || cmd.ProcessState.Sys().(syscall.WaitStatus).Signal() != want {
		t.Errorf("%v: %v, want %v", cmd, err, want)
	}
}

func TestChildNumbers(t *testing.T) {
	var seen sync.Map
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			for range 5 {
				cmd := exec.Command("true")
				if err := cmd.Run(); err != nil {
					t.Error(err)
				} else if _, twice := seen.LoadOrStore(cmd.Process.Pid, true); twice {
					t.Error("two children have the number", cmd.Process.Pid)
				}
			}
		})
	}
	all.Wait()
}

func TestChildTakesItsTime(t *testing.T) {
	began := time.Now()
	if err := exec.Command("sleep", "0.2").Run(); err != nil || time.Since(began) < 200*time.Millisecond {
		t.Errorf("sleep 0.2 took %v: %v", time.Since(began), err)
	}
}

func TestChildTimesOut(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	killedBy(t, start(t, exec.CommandContext(ctx, "sleep", "60")), syscall.SIGKILL)
}

func TestChildLetsTheClockRun(t *testing.T) {
	cmd := exec.Command("sleep", "60")
	cmd.Stdout = io.Discard
	start(t, cmd)
	done := make(chan error)
	go func() { done <- cmd.Wait() }()
	select {
	case err := <-done:
		t.Fatal("it has ended by itself:", err)
	case <-time.After(100 * time.Millisecond):
	}
	cmd.Process.Kill()
	<-done
}

// A signal for a group reaches grandchildren and members that have joined it, and nobody else.
func TestChildGroup(t *testing.T) {
	leader := shell("sleep 60 & echo ready; wait")
	leader.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	out := bufio.NewReader(must(leader.StdoutPipe()))
	group := start(t, leader).Process.Pid
	must(out.ReadString('\n'))
	member := exec.Command("sleep", "60")
	member.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: group}
	start(t, member)
	other := start(t, exec.Command("sleep", "60"))
	if m, o := must(syscall.Getpgid(member.Process.Pid)), must(syscall.Getpgid(other.Process.Pid)); m != group || o != syscall.Getpgrp() {
		t.Errorf("groups %d and %d, want %d and %d", m, o, group, syscall.Getpgrp())
	}
	if err := syscall.Kill(-group, syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	if must(io.ReadAll(out)); time.Since(began) > 30*time.Second {
		t.Error("the grandchild has kept its pipe open")
	}
	killedBy(t, leader, syscall.SIGTERM)
	killedBy(t, member, syscall.SIGTERM)
	other.Process.Signal(syscall.SIGUSR1)
	killedBy(t, other, syscall.SIGUSR1)
	if err := syscall.Kill(other.Process.Pid, 0); err != syscall.ESRCH {
		t.Errorf("a signal after Wait: %v", err)
	}
}

// A daemon tells its number, and keeps the pipe of its parent.
func TestChildOfAChild(t *testing.T) {
	r, w, _ := os.Pipe()
	cmd := shell("sleep 60 & echo $!")
	cmd.Stdout = w
	if err := errors.Join(cmd.Run(), w.Close()); err != nil {
		t.Fatal(err)
	}
	out := bufio.NewReader(r)
	pid := must(strconv.Atoi(strings.TrimSpace(must(out.ReadString('\n')))))
	r.SetDeadline(time.Now().Add(20 * time.Millisecond))
	if _, err := out.ReadByte(); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("while the daemon runs: %v", err)
	}
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	r.SetDeadline(time.Now().Add(30 * time.Second))
	if _, err := out.ReadByte(); err != io.EOF {
		t.Errorf("after its end: %v", err)
	}
}

func TestChildStops(t *testing.T) {
	pid := start(t, exec.Command("sleep", "60")).Process.Pid
	var status syscall.WaitStatus
	syscall.Kill(pid, syscall.SIGSTOP)
	if got, err := syscall.Wait4(pid, &status, syscall.WUNTRACED, nil); got != pid || !status.Stopped() {
		t.Errorf("wait4: %d, status %#x, %v", got, status, err)
	}
	syscall.Kill(pid, syscall.SIGCONT)
	if got, err := syscall.Wait4(pid, &status, syscall.WCONTINUED, nil); got != pid || !status.Continued() {
		t.Errorf("wait4: %d, status %#x, %v", got, status, err)
	}
}

func TestChildThatEndsFirst(t *testing.T) {
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGCHLD)
	defer signal.Stop(ended)
	start(t, exec.Command("sleep", "60"))
	quick := start(t, shell("exit 3"))
	var status syscall.WaitStatus
	for got := 0; got != quick.Process.Pid; got = must(syscall.Wait4(-1, &status, syscall.WNOHANG, nil)) {
		<-ended
	}
	if status.ExitStatus() != 3 {
		t.Errorf("status %#x", status)
	}
}

func TestChildConverses(t *testing.T) {
	cmd := shell(`trap 'echo bye; exit 5' TERM; while read line; do echo "got $line"; done`)
	in, out := must(cmd.StdinPipe()), bufio.NewReader(must(cmd.StdoutPipe()))
	start(t, cmd)
	for i := range 3 {
		fmt.Fprintln(in, i)
		if got, _ := out.ReadString('\n'); got != fmt.Sprintln("got", i) {
			t.Errorf("answer %d is %q", i, got)
		}
	}
	cmd.Process.Signal(syscall.SIGTERM)
	in.Close()
	if rest := string(must(io.ReadAll(out))); rest != "bye\n" || cmd.Wait() == nil || cmd.ProcessState.ExitCode() != 5 {
		t.Errorf("%q, %v", rest, cmd.ProcessState)
	}
}

func TestChildPipeline(t *testing.T) {
	text := strings.Repeat("0123456789abcde\n", 1<<16)
	first, second := exec.Command("cat"), exec.Command("tr", "a", "A")
	first.Stdin = strings.NewReader(text)
	second.Stdin = must(first.StdoutPipe())
	start(t, first)
	if out := string(must(second.Output())); out != strings.ReplaceAll(text, "a", "A") {
		t.Errorf("%d bytes have become %d", len(text), len(out))
	}
}

func TestChildLosesItsReader(t *testing.T) {
	cmd := exec.Command("yes")
	out := must(cmd.StdoutPipe())
	start(t, cmd)
	must(io.CopyN(io.Discard, out, 300_000))
	out.Close()
	killedBy(t, cmd, syscall.SIGPIPE)
}

func TestChildHasNoReader(t *testing.T) {
	r, w, _ := os.Pipe()
	r.Close()
	defer w.Close()
	cmd := exec.Command("echo", "hello")
	cmd.Stdout = w
	killedBy(t, start(t, cmd), syscall.SIGPIPE)
}

func TestChildWritesRealFiles(t *testing.T) {
	name := filepath.Join(t.TempDir(), "file")
	must(exec.Command("sh", "-c", `echo text >"$0" && chmod 600 "$0"`, name).Output())
	if text, info := must(os.ReadFile(name)), must(os.Stat(name)); string(text) != "text\n" || info.Mode() != 0o600 {
		t.Errorf("%q, %v", text, info.Mode())
	}
}
