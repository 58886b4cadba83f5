package fleet

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
)

func TestOutcomeOfRecords(t *testing.T) {
	broken := errors.New("broken")
	run := func(_ *shard.Earlier, record shard.Files) (shard.Outcome, error) {
		switch word := string(record[textFile]); word {
		case "unrun":
			return "", notRun{errors.New(word)}
		case "broken":
			return "", broken
		default:
			return shard.Outcome(word), nil
		}
	}
	for records, want := range map[string]string{
		"passed,passed":          "passed",
		"passed,skipped,passed":  "skipped",
		"skipped,ignored":        "ignored",
		"ignored,skipped,passed": "ignored",
		"unrun,passed":           "unrun",
		"unrun,still fails":      "still fails",
		"still fails,broken":     "still fails",
		"unrun,broken,passed":    "broken",
	} {
		e := new(shard.Earlier)
		for word := range strings.SplitSeq(records, ",") {
			e.Records = append(e.Records, shard.Files{textFile: []byte(word)})
		}
		outcome, err := outcomeOf(e, run)
		if err != nil {
			outcome = shard.Outcome(err.Error())
		}
		if string(outcome) != want {
			t.Errorf("%s: got %s, want %s", records, outcome, want)
		}
	}
}

// TestVerdicts runs jobs of one shard on one store, and compares its exit code with a reader's.
func TestVerdicts(t *testing.T) {
	url := "file://" + t.TempDir()
	for i, step := range []struct {
		job           string
		finds, signal bool
		rerun         shard.Outcome // of the earlier failure; Pending if it cannot run
		code          int
	}{
		{job: "a", signal: true, code: 2},
		{job: "a", finds: true, signal: true, code: 1},
		{job: "a", code: 1}, // it has failed in an earlier start
		{job: "b", rerun: shard.Pending, code: 2},
		{job: "b", rerun: shard.Passed, code: 0},
	} {
		var log strings.Builder
		c := &Config{
			URL: url, ID: shard.ID{Index: 1, Count: 1}, Job: step.job, Period: time.Hour, Limit: shard.DefaultLimit,
			Logf: func(format string, args ...any) { fmt.Fprintf(&log, format+"\n", args...) },
		}
		ctx, signal := context.WithCancel(t.Context())
		defer signal()
		check(t, c.Open(ctx))
		m, err := c.join(ctx, shard.Config{Target: shard.Tests, Limited: true}, nil)
		check(t, err)
		check(t, m.rerun(m.earlier(ctx), func(*shard.Earlier, shard.Files) (shard.Outcome, error) {
			if step.rerun == shard.Pending {
				return "", notRun{errors.New("gone")}
			}
			return step.rerun, nil
		}))
		if step.finds {
			m.shard.Found(shard.Finding{Name: "lost"}, shard.Files{textFile: []byte("a lost write\n")})
		}
		if step.signal {
			signal()
		}
		m.leave(ctx, nil)
		j, err := ReadJob(t.Context(), url, step.job)
		check(t, err)
		if code, message := m.Verdict(nil); code != step.code || j.Account().Verdict().ExitCode() != step.code {
			t.Fatalf("start %d: exit code %d (%s), %d for readers, want %d\n%s", i, code, message, j.Account().Verdict().ExitCode(), step.code, &log)
		}
		for _, f := range j.All() {
			if text, err := j.Text(t.Context(), f); text != "a lost write" || err != nil {
				t.Errorf("start %d: text %q, %v", i, text, err)
			}
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
