package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
)

// natsInit are the arguments of ijongo init for a JetStream cluster.
var natsInit = strings.Fields(`-timeout 10m -o ../harness . -js -sd . -n {name}
	-cluster_name c -cluster nats://0.0.0.0:6222 -routes nats://a:6222,nats://b:6222,nats://c:6222`)

// firstRun compares the CPU time of ijongo init for nats-server with that of its go build, each from
// an empty build cache; and then that of the first run after an edit with that of the rebuild.
func firstRun(flags *flag.FlagSet) action {
	edits := flags.Int("edits", 2, "how often a line is added to the server")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		server := filepath.Join(dir, "nats-server")
		if err := copyNATS(ctx, server); err != nil {
			return err
		}
		fmt.Println("| CPU time | go build | ijongo | ratio |\n|---|---|---|---|")
		compare := func(what string, args ...string) error {
			var plain, ours time.Duration
			var g errgroup.Group // at once, so that the host's other load is the same for both
			g.Go(func() (err error) {
				plain, err = timeCached(ctx, server, filepath.Join(dir, "plain"), "go", "build", "-o", filepath.Join(dir, "server"), ".")
				return err
			})
			g.Go(func() (err error) {
				ours, err = timeCached(ctx, server, filepath.Join(dir, "ours"), ijongo, args...)
				return err
			})
			err := g.Wait()
			if err == nil {
				fmt.Printf("| %s | %.1f s | %.1f s | %.2f |\n", what, plain.Seconds(), ours.Seconds(), ours.Seconds()/plain.Seconds())
			}
			return err
		}
		err := compare("`init`, empty cache", append([]string{"init"}, natsInit...)...)
		for i := 0; i < *edits && err == nil; i++ {
			if err = addLine(filepath.Join(server, "server", "server.go"), i); err == nil {
				err = compare("`replay` after an edit", "replay", "-timeout", "10m", "../harness")
			}
		}
		return err
	})
}

// copyNATS copies the nats-server of the example, and downloads what it requires.
func copyNATS(ctx context.Context, to string) error {
	const path = "github.com/nats-io/nats-server/v2"
	if _, err := command(ctx, "examples/nats", "go", "mod", "download", path); err != nil {
		return err
	}
	from, err := command(ctx, "examples/nats", "go", "list", "-m", "-f", "{{.Dir}}", path)
	if err != nil {
		return err
	}
	if err := os.CopyFS(to, os.DirFS(strings.TrimSpace(string(from)))); err != nil {
		return err
	}
	_, err = command(ctx, to, "go", "mod", "download")
	return err
}

// addLine adds a branch to a function, which renumbers the counters and sites after it.
func addLine(name string, n int) error {
	const anchor = "func (s *Server) Start() {\n"
	src, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	if !bytes.Contains(src, []byte(anchor)) {
		return fmt.Errorf("%s has no line %q", name, anchor)
	}
	edited := fmt.Appendf(nil, "%s\tif s.isShuttingDown() { s.Noticef(\"edit %d\") }\n", anchor, n)
	return os.WriteFile(name, bytes.Replace(src, []byte(anchor), edited, 1), 0o666)
}

// timeCached returns the CPU time of a program and its children, which have their caches in
// a directory and no GOFLAGS.
func timeCached(ctx context.Context, dir, caches, name string, args ...string) (time.Duration, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOFLAGS=", "XDG_CACHE_HOME="+caches, "GOCACHE="+filepath.Join(caches, "go-build"))
	if out, err := cmd.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("%s %v: %w\n%s", filepath.Base(name), args, err, out)
	}
	return cpuOf(cmd), nil
}
