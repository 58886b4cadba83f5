package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
	"github.com/ijongo/ijongo/cmd/bench/stat"
	"github.com/ijongo/ijongo/internal/base/worktime"
)

// An editable is a harness whose server is in a directory too.
type editable struct {
	name, example   string
	module          string // of the server, which is copied beside the harness; "" if the harness has it
	program         string // its import path, or ""
	harness, server anchor
	replace         []string // pairs of texts in the harness
}

// An anchor is the line after which statements are added to a file.
type anchor struct{ file, line string }

var serfEditable = editable{
	name: "Serf", example: "serf", module: "github.com/hashicorp/serf@v0.11.0", program: "github.com/hashicorp/serf/cmd/serf",
	harness: anchor{"harness/harness_test.go", "func FuzzCluster(f *testing.F) {\n"},
	server:  anchor{"server/serf/serf.go", "func (s *Serf) Leave() error {\n"},
}

func editables() []editable {
	withClient := serfEditable
	withClient.name, withClient.replace = "Serf, `calls.Client`", []string{
		"work.Attach(c)", `calls.Client{Connect: func(m string) (*client.RPCClient, error) { return client.NewRPCClient(m + ":7373") }}.Attach(c)`,
		"\t\"time\"\n", "\t\"time\"\n\n\t\"github.com/ijongo/ijongo/runtime/calls\"\n",
	}
	return []editable{{
		name: "register", example: "register",
		harness: anchor{"harness/register_test.go", "func fuzz(f *testing.F, repair bool) {\n"},
		server:  anchor{"harness/register.go", "func parse(s string) value {\n"},
	}, serfEditable, withClient}
}

// builds compares the CPU time until the first run of a search with that of the go commands which build the
// same test and Program, after each kind of change.
func builds(flags *flag.FlagSet) action {
	only, repeats := onlyFlag(flags, leaveOut), flags.Int("n", 3, "make each change `N` times, and print the medians")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		fmt.Println("| harness | change | go | ijongo | ratio |\n|---|---|---|---|---|")
		for i, e := range editables() {
			if !only.MatchString(e.name) {
				continue
			}
			s := &editSession{editable: e, ijongo: ijongo, dir: filepath.Join(dir, fmt.Sprint(i))}
			if err := s.measure(ctx, *repeats); err != nil {
				return fmt.Errorf("%s: %w", e.name, err)
			}
		}
		return nil
	})
}

// An editSession is a copy of an editable, with the outputs that both tools have used last.
type editSession struct {
	editable
	ijongo, dir      string
	output, function string
	edits            int
}

func (s *editSession) measure(ctx context.Context, repeats int) error {
	if err := s.copy(ctx); err != nil {
		return err
	}
	unique := time.Now().UnixNano() // so that the build cache has no edit of an earlier measurement
	for _, change := range []struct {
		name string
		make func() error
	}{
		{"", func() error { return nil }}, // fills the caches
		{"none", func() error { return nil }},
		{"harness edit", func() error {
			return s.insert(s.harness, `if err := f.Context().Err(); err != nil { f.Log(err, %d) }`, unique)
		}},
		{"server edit", func() error { return s.insert(s.server, `if time.Now().Unix() == %d { time.Sleep(1) }`, unique) }},
		{"annotation", func() error { return s.insert(s.server, `//ijon:cover edit%d`, unique) }},
		{"another `-dir`", func() error { s.edits++; s.output = fmt.Sprint("out", s.edits); return nil }},
		{"another function", func() error { s.edits++; s.output, s.function = fmt.Sprint("out", s.edits), "FuzzOther"; return nil }},
	} {
		var plain, ours []float64
		for len(ours) < repeats && (change.name != "" || len(ours) == 0) {
			if err := change.make(); err != nil {
				return err
			}
			p, err := s.timePlain(ctx)
			o, failed := s.timeUntilRun(ctx)
			if err := errors.Join(err, failed); err != nil {
				return err
			}
			plain, ours = append(plain, p.Seconds()), append(ours, o.Seconds())
		}
		if p, o := stat.Middle(plain), stat.Middle(ours); change.name != "" {
			fmt.Printf("| %s | %s | %.2f s | %.2f s | %.2f |\n", s.name, change.name, p, o, o/p)
		}
	}
	return nil
}

// copy copies the example and its server, and adds a second fuzz function.
func (s *editSession) copy(ctx context.Context) error {
	harness := filepath.Join(s.dir, "harness")
	runtime, err := filepath.Abs("runtime")
	if err != nil {
		return err
	}
	if err := os.CopyFS(harness, os.DirFS(filepath.Join("examples", s.example))); err != nil {
		return err
	}
	edit := []string{"mod", "edit", "-replace", "github.com/ijongo/ijongo/runtime=" + runtime}
	if path, _, _ := strings.Cut(s.module, "@"); path != "" {
		edit = append(edit, "-replace", path+"=../server")
		err = mutant.CopyModule(ctx, s.module, filepath.Join(s.dir, "server"))
	}
	_, failed := command(ctx, harness, "go", edit...)
	if err := errors.Join(err, failed, os.RemoveAll(filepath.Join(harness, ".ijongo"))); err != nil {
		return err
	}
	return s.rewrite(s.harness.file, func(text string) string {
		s.output, s.function = "out", strings.SplitN(strings.SplitN(text, "\nfunc Fuzz", 2)[1], "(", 2)[0]
		s.function = "Fuzz" + s.function
		return strings.NewReplacer(s.replace...).Replace(text) + "\nfunc FuzzOther(f *testing.F) { " + s.function + "(f) }\n"
	})
}

// insert adds a line with a new number in it.
func (s *editSession) insert(at anchor, format string, unique int64) error {
	s.edits++
	line := "\t" + fmt.Sprintf(format, unique+int64(s.edits)) + "\n"
	return s.rewrite(at.file, func(text string) string { return strings.Replace(text, at.line, at.line+line, 1) })
}

func (s *editSession) rewrite(file string, edit func(string) string) error {
	name := filepath.Join(s.dir, file)
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	edited := edit(string(text))
	if edited == string(text) {
		return fmt.Errorf("%s lacks the line to edit", name)
	}
	return os.WriteFile(name, []byte(edited), 0o666)
}

func (s *editSession) timePlain(ctx context.Context) (time.Duration, error) {
	harness, output := filepath.Join(s.dir, "harness"), filepath.Join(s.dir, s.output)
	_, cpu, err := timeCommand(ctx, harness, "go", "test", "-c", "-vet=off", "-o", output+".test")
	if err != nil || s.program == "" {
		return cpu, err
	}
	_, more, err := timeCommand(ctx, harness, "go", "build", "-o", output+".program", s.program)
	return cpu + more, err
}

// timeUntilRun returns the CPU time that a search and its children have used when it reports its start.
func (s *editSession) timeUntilRun(ctx context.Context) (cpu time.Duration, err error) {
	cmd := exec.CommandContext(ctx, s.ijongo, "fuzz", "-json", "-workers", "1", "-run", "^"+s.function+"$", "-dir", filepath.Join(s.dir, s.output), ".")
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr = filepath.Join(s.dir, "harness"), &stderr
	stdout, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return 0, err
	}
	line, _ := bufio.NewReader(stdout).ReadString('\n') // without one the command has failed
	cpu = worktime.TreeCPU(cmd.Process.Pid)
	cmd.Process.Kill() // an error means that it has ended
	cmd.Wait()         // reports the signal
	if !strings.HasPrefix(line, `{"Type":"start"`) {
		return 0, fmt.Errorf("ijongo fuzz has not started:\n%s%s", line, &stderr)
	}
	return cpu, nil
}
