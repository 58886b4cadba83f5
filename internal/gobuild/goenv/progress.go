package goenv

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"os/exec"
	"regexp"
	"strings"
	"time"
)

// progressInterval is the time between two reports of [Compile].
var progressInterval = 10 * time.Second

// packageLine matches what the -v of a go command prints when it begins to compile a package.
var packageLine = regexp.MustCompile(`^[\w.~+-]+(/[\w.~+-]+)*$`)

// Compile is like [Output] for a go command that has the flag -v. While that takes long, it
// tells logf how far it has got. Logf may be nil.
func Compile(ctx context.Context, cmd *exec.Cmd, logf func(format string, args ...any)) ([]byte, error) {
	var stdout bytes.Buffer
	cmd.Stdout = &stdout
	stderr, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	lines := make(chan string)
	go func() {
		defer close(lines)
		for r, err := bufio.NewReader(stderr), error(nil); err == nil; {
			var line string
			line, err = r.ReadString('\n')
			if line != "" {
				lines <- strings.TrimSuffix(line, "\n")
			}
		}
	}()
	said := follow(ctx, lines, logf)
	err = cmd.Wait() // closes the pipe, which a compiler may hold when the command is killed
	for range lines {
	}
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil && said != "":
		return nil, errors.New(said)
	}
	return stdout.Bytes(), err
}

// follow reports on the packages among lines, and returns the other lines.
func follow(ctx context.Context, lines <-chan string, logf func(string, ...any)) string {
	ticker, began := time.NewTicker(progressInterval), time.Now()
	defer ticker.Stop()
	var packages, others []string
	for {
		select {
		case <-ctx.Done():
			return ""
		case line, ok := <-lines:
			if !ok {
				return strings.TrimSpace(strings.Join(others, "\n"))
			}
			if packageLine.MatchString(line) {
				packages = append(packages, line)
			} else {
				others = append(others, line)
			}
		case <-ticker.C:
			if n := len(packages); n > 0 && logf != nil {
				logf("compiling for %v, at package %d: %s", time.Since(began).Round(time.Second), n, packages[n-1])
			}
		}
	}
}
