package explain

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
)

// Unfinished says what a report lacks because its runs were stopped.
type Unfinished struct {
	Interrupted bool     // by a signal, and not by the time limit
	Reproduced  bool     // a run has failed; otherwise the report has only what the input records of its failure
	Untried     []string // the work that was cut short or never begun, in order
}

// Sentences says why the report is incomplete, and what it lacks. It returns nil if u is nil.
func (u *Unfinished) Sentences() []string {
	if u == nil {
		return nil
	}
	sentences := []string{"This explanation is incomplete: the time limit was reached (-time sets it)."}
	if u.Interrupted {
		sentences = []string{"This explanation is incomplete: it was interrupted."}
	}
	if !u.Reproduced {
		sentences = append(sentences, "The failure was not reproduced by then, so this is only what the input records.")
	}
	return append(sentences, "Not tried, or not finished: "+strings.Join(u.Untried, "; ")+".")
}

// Reproduced reports whether a run has shown the failure. Otherwise the report only repeats what the input records.
func (r *Report) Reproduced() bool { return r.Unfinished == nil || r.Unfinished.Reproduced }

// Unreproduced returns the report on f for the case that the context budget has ended before any run has failed.
func Unreproduced(budget context.Context, f stored.File) (*Report, error) {
	key, text, err := f.Expected()
	if err != nil {
		return nil, err
	}
	// Without a run there is nothing but the text, which the report shows as that of a byte input.
	r := &Report{Test: filepath.Base(f.Path), Key: "no failure is recorded", Text: text, Engine: engines.OfScenario(nil)}
	r.Paths.AddMachine()
	if key != "" {
		r.Key = "expected to fail with: " + key
	}
	r.Unfinished = &Unfinished{Interrupted: isInterrupted(budget), Untried: []string{"reproducing the failure", "looking for the cause"}}
	return r, nil
}

// withLimit is like [context.WithTimeout], but a limit of 0 means no timeout.
func withLimit(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	if limit == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, limit)
}

func isInterrupted(budget context.Context) bool { return errors.Is(budget.Err(), context.Canceled) }

// A task is one stage of an explanation. It makes runs, and adds only complete results to the report.
type task struct {
	doing string // describes the task in [Unfinished.Untried]
	do    func() error
}

// partlyDone is the error of a task that has added some of its results. It names the work that is left.
type partlyDone []string

func (left partlyDone) Error() string { return "not finished: " + strings.Join(left, "; ") }

// complete does tasks until budget ends, and records the remaining work in r.Unfinished.
func (r *Report) complete(budget context.Context, tasks []task) error {
	var untried []string
	for _, t := range tasks {
		err := budget.Err()
		if err == nil {
			err = t.do()
		}
		if err == nil {
			continue
		}
		left, isPartlyDone := errors.AsType[partlyDone](err)
		switch {
		case budget.Err() == nil: // the task has failed, and was not stopped
			return err
		case isPartlyDone:
			untried = append(untried, left...)
		default:
			untried = append(untried, t.doing)
		}
	}
	if len(untried) > 0 {
		r.Unfinished = &Unfinished{Interrupted: isInterrupted(budget), Reproduced: true, Untried: untried}
	}
	return nil
}
