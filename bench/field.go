package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/bench/steer"
)

// field searches the systems of the field trial past their known failures, with the command that users run.
func field(flags *flag.FlagSet) action {
	keep := flags.String("dir", ".ijongo/field", "keep campaigns and logs in `DIR`; the same command resumes")
	budget := flags.Duration("cpu", 15*time.Minute, "give each system `D` of CPU time, without builds")
	only := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		searches := slices.DeleteFunc(slices.Clone(steer.PastKnown), func(s steer.Search) bool { return !only.MatchString(s.Name) })
		if len(searches) == 0 {
			return fmt.Errorf("-only %s matches no search of the field trial", only)
		}
		if inside, err := isolate(ctx); !inside || err != nil {
			return err
		}
		ijongo, err := buildCommand(ctx, dir)
		if err != nil {
			return err
		}
		if err := os.MkdirAll(*keep, 0o777); err != nil {
			return err
		}
		for _, s := range searches {
			used, err := resumeSearch(ctx, ijongo, s, filepath.Join(*keep, s.Name), s.Share(*budget))
			if err = errors.Join(err, ctx.Err()); err != nil {
				return fmt.Errorf("%s: %w", s.Name, err)
			}
			fmt.Printf("| %s | %.1f CPU minutes |\n", s.Name, used.Minutes())
		}
		return nil
	}
}

// resumeSearch continues the campaign in dir until its log shows that it has used the budget.
func resumeSearch(ctx context.Context, ijongo string, s steer.Search, dir string, budget time.Duration) (_ time.Duration, err error) {
	file, err := os.OpenFile(dir+".log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	log := cpuLog{file: file, now: func() time.Duration { return rig.CPU(os.Getpid()) }}
	if err := log.resume(); err != nil || log.used >= budget {
		return log.used, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	cmd := exec.CommandContext(ctx, ijongo, s.Args(dir)...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	out, err := cmd.StdoutPipe()
	if err != nil {
		return 0, err
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	err = log.copy(out, budget, stop)
	stop()
	if exit := cmd.Wait(); broken(exit) && !errors.Is(exit, context.Canceled) {
		err = errors.Join(err, fmt.Errorf("%w (see %s)", exit, file.Name()))
	}
	rig.Reap()
	return log.used, err
}

// A cpuLog is the output of a campaign. Each line begins with the CPU time of its searches so far.
type cpuLog struct {
	file io.ReadWriter
	now  func() time.Duration // the CPU time of all processes
	used time.Duration
}

// resume reads the time of the last line.
func (l *cpuLog) resume() error {
	text, err := io.ReadAll(l.file)
	for line := range strings.Lines(string(text)) {
		if stamp, _, _ := strings.Cut(line, "\t"); err == nil {
			l.used, err = time.ParseDuration(stamp)
		}
	}
	return err
}

// copy adds the output of ijongo fuzz, and calls stop when that has used the budget.
func (l *cpuLog) copy(out io.Reader, budget time.Duration, stop func()) error {
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 1<<24)
	built, last := false, time.Duration(0)
	for lines.Scan() {
		now := l.now()
		if built {
			l.used += now - last
		}
		built, last = built || strings.HasPrefix(lines.Text(), "ijongo: seed "), now
		if _, err := fmt.Fprintf(l.file, "%.0fs\t%s\n", l.used.Seconds(), lines.Text()); err != nil {
			return err
		}
		if l.used >= budget {
			stop()
		}
	}
	return lines.Err()
}
