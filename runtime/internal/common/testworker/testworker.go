//go:build go1.27

// Package testworker runs a worker in the process of a test, for the tests of drivers.
package testworker

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// Messages has what a worker has sent to its campaign.
type Messages struct {
	Last     *wire.Stats
	Finds    []*wire.Find
	Covered  []*wire.Covered
	Failures []*wire.Outcome
	Crosses  []wire.Cross
	Errors   []string
}

// Run runs a worker to its end. The arguments are those of [worker.Work].
func Run(t testing.TB, host *testing.T, call func(*testing.T, []byte), e worker.Engine, config wire.Config, covered *wire.Coverage) *Messages {
	t.Helper()
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	config.Seed = testseed.Of(config.Seed)
	config.Shared = filepath.Join(t.TempDir(), "shared")
	shared, err := wire.CreateShared(config.Shared)
	check(err)
	defer shared.Close()
	out, err := os.Create(filepath.Join(t.TempDir(), "messages"))
	check(err)
	defer out.Close()
	in, quit, err := os.Pipe()
	check(err)
	defer in.Close()
	defer quit.Close()

	all := new(Messages)
	if err := worker.Work(host, call, e, config, worker.NewLink(in, out), covered); err != nil {
		all.Errors = append(all.Errors, err.Error())
	}
	text, err := os.ReadFile(out.Name())
	check(err)
	for line := range bytes.Lines(text) {
		var m wire.Message
		check(json.Unmarshal(line, &m))
		switch {
		case m.Stats != nil:
			all.Last = m.Stats
		case m.Crosses != nil:
			all.Crosses = append(all.Crosses, *m.Crosses...)
		case m.Find != nil:
			all.Finds = append(all.Finds, m.Find)
		case m.Covered != nil:
			all.Covered = append(all.Covered, m.Covered)
		case m.Failure != nil:
			all.Failures = append(all.Failures, m.Failure)
		}
	}
	return all
}
