package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/mutant"
)

// witness puts each fault of the rules into a copy of etcd/raft, and runs the schedule
// that should detect it: the file of the fault's name in testdata/witness of the
// example. With -own it runs the tests of raft there as well.
func witness(flags *flag.FlagSet) action {
	only := onlyFlag(flags, "try only mutants that match `REGEXP`")
	rules := flags.String("mutants", "bench/mutants.rules", "read the rules from `FILE`")
	own := flags.Bool("own", false, "also print which of raft's own tests fail")
	return func(ctx context.Context, _ string) error {
		mutants, err := mutant.ReadFile(*rules)
		if err != nil {
			return err
		}
		mutants = slices.DeleteFunc(mutants, func(m mutant.Mutant) bool { return !only.MatchString(m.Name) })
		p := witnessTest{root: ".", own: *own, out: os.Stdout}
		killed := 0
		for _, m := range mutants {
			ok, err := p.try(ctx, m)
			if err != nil {
				return err
			}
			killed += one(ok)
		}
		fmt.Printf("killed: %d of %d\n", killed, len(mutants))
		return nil
	}
}

// A witnessTest runs witnesses.
type witnessTest struct {
	root string // of ijongo
	own  bool   // run raft's own tests
	out  io.Writer
}

// try reports whether the witness of a fault fails on raft with the fault, by the
// oracle that it names.
func (p *witnessTest) try(ctx context.Context, m mutant.Mutant) (killed bool, err error) {
	dir, remove, err := workspace()
	if err != nil {
		return false, err
	}
	defer remove()
	raft, example, err := m.Copy(ctx, p.root, dir)
	if err != nil {
		return false, err
	}
	if _, err := command(ctx, raft, "go", "vet", "."); err != nil {
		return false, err
	}
	out, err := failing(ctx, example, "-run=^TestWitness$/^"+regexp.QuoteMeta(m.Name)+"$", ".")
	if err != nil {
		return false, err
	}
	verdict := "not killed"
	if found := killedBy.FindStringSubmatch(out); found != nil {
		verdict, killed = found[1], true
	} else if m.Lacks != "" {
		verdict = "not killed; the harness lacks " + m.Lacks
	}
	fmt.Fprintf(p.out, "%-42s %s\n", m.Name, verdict)
	if p.own {
		out, err := failing(ctx, raft, ".", "./confchange", "./quorum", "./tracker")
		if err != nil {
			return false, err
		}
		fmt.Fprintf(p.out, "    own: %s\n", strings.Join(failures(out), " "))
	}
	return killed, nil
}

// killedBy matches what TestWitness prints when the schedule has detected the fault.
var killedBy = regexp.MustCompile(`killed by the oracle (.*)`)

// failing runs go test and returns its output. Failing tests are not an error; tests
// that do not build are.
func failing(ctx context.Context, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", append([]string{"test", "-count=1"}, args...)...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK=off") // the copies are in no workspace
	out, err := cmd.CombinedOutput()
	text := string(out)
	if err != nil && (!strings.Contains(text, "FAIL") || strings.Contains(text, "[build failed]") || strings.Contains(text, "[setup failed]")) {
		return "", fmt.Errorf("go test %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	if strings.Contains(text, "no tests to run") {
		return "", fmt.Errorf("go test %s: there is no such test", strings.Join(args, " "))
	}
	return text, nil
}

// failures are the tests that failed, without their subtests.
func failures(out string) (names []string) {
	for line := range strings.Lines(out) {
		if name, ok := strings.CutPrefix(line, "--- FAIL: "); ok {
			names = append(names, strings.Fields(name)[0])
		}
	}
	return names
}
