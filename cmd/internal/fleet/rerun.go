package fleet

import (
	"context"
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// A rerunFunc runs one record of an earlier failure. It hands one that still fails to the shard,
// or to a search that will.
type rerunFunc func(e *shard.Earlier, record shard.Files) (shard.Outcome, error)

// stillFails is the outcome of a record that fails this job too. It is never stored.
const stillFails shard.Outcome = "still fails"

// A notRun is the error for a record that cannot run. Its failure stays unsettled.
type notRun struct{ error }

// earlier returns the failures of earlier jobs that are still to run.
func (m *Member) earlier(ctx context.Context) []*shard.Earlier {
	list, unread := m.shard.Earlier(ctx)
	for _, err := range unread {
		m.logf("%s", quote.Line(err.Error()))
	}
	if len(list) > 0 {
		m.logf("running %s again", plural.Of(len(list), "earlier failure"))
	}
	return list
}

// rerun runs each of the failures, and settles those that neither fail nor lack a run.
func (m *Member) rerun(list []*shard.Earlier, run rerunFunc) error {
	for _, e := range list {
		outcome, err := outcomeOf(e, run)
		if why, ok := errors.AsType[notRun](err); ok {
			m.logf("earlier failure %s cannot run: %s", e.Name, quote.Line(why.Error()))
			continue
		}
		if err != nil {
			return fmt.Errorf("ijongo: earlier failure %s: %w", e.Name, err)
		}
		if outcome != stillFails {
			m.shard.Settle(e, outcome)
		}
		m.logf("earlier failure %s: %s", e.Name, outcome)
	}
	return nil
}

// outcomeOf returns the worst outcome of the records of a failure. One that cannot run does not
// hide another that fails.
func outcomeOf(e *shard.Earlier, run rerunFunc) (worst shard.Outcome, unrun error) {
	worst = shard.Passed
	for _, record := range e.Records {
		switch outcome, err := run(e, record); {
		case errors.As(err, new(notRun)):
			unrun = err
		case err != nil, outcome == stillFails:
			return outcome, err
		case outcome == shard.Ignored, worst == shard.Passed:
			worst = outcome
		}
	}
	return worst, unrun
}
