package shrinker

import (
	"context"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A run that fails a final check has waited out the harness's Recovery, which may cost far more than its steps. So
// candidates get less time to recover. One that fails then may only be slow, so it is no result until it has failed
// with the true Recovery too. If it passes, the search begins again at the last result, and allows more time.

const (
	longRecovery  = time.Minute     // a shorter wait is not worth the runs that confirm results
	leastRecovery = 8 * time.Second // what candidates get at first
	trialsPerTrue = 2               // the work of candidates between two confirmations, in true runs
)

// haste is the state of a search whose candidates have a short time to recover.
type haste struct {
	recovery   time.Duration      // that time; 0 is the harness's own
	pending    *witness           // the result that is yet to be confirmed
	cost, work uint64             // the turns of the last true run, and of the candidates since
	refuted    time.Duration      // the time to allow in the next search; 0 unless a confirmation has passed
	abandon    context.CancelFunc // ends this search
}

// hasten limits the recovery of candidates, if that keeps the failure of the true run p at half its cost.
func (k *shrinker) hasten(p *wire.Played, recovery time.Duration) {
	if p.Recovering < max(longRecovery, 2*recovery) {
		return
	}
	k.Lab.Doing, k.recovery, k.cost = "shortening the recovery", recovery, p.Digest.Turns
	if k.once(k.Best.Scenario) == nil || 2*k.work > k.cost {
		k.recovery = 0
	}
}

// confirm runs the pending result with the true Recovery, and publishes it if it fails.
func (k *shrinker) confirm() {
	if k.pending == nil || k.refuted > 0 {
		return
	}
	defer func(doing string) { k.Lab.Doing = doing }(k.Lab.Doing)
	k.Lab.Doing = "confirming with the whole recovery"
	c := k.pending.Clone()
	switch o := k.Lab.One(lab.Variant{Scenario: c}); {
	case k.shows(c, o):
		k.pending, k.cost, k.work = nil, o.Played.Digest.Turns, 0
		k.publishWitness(witnessOf(c, o))
	case k.Lab.Err() == nil:
		k.refuted = 2 * k.recovery
		if o.Played != nil {
			k.refuted = max(k.refuted, 2*o.Played.Recovering)
		}
		k.abandon()
	}
}
