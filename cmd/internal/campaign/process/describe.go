package process

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/death"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// beginning is how long a target may take to call f.Fuzz, in timeouts of a run.
const beginning = 6

// Describe asks a target for its seeds and its layout. A target that cannot be fuzzed
// at all is a [TargetError]. The timeout is that of a run; 0 is no limit. Describe
// tries again if the target is killed from outside. The time in which the target waited for
// a core does not count.
func Describe(ctx context.Context, t Target, timeout time.Duration) (d *wire.Description, err error) {
	return t.describe(ctx, timeout, wire.Config{Mode: wire.Describe})
}

// DescribeSearch is [Describe] for a search with a goal, and without some mutators and rules. A cluster refuses names that
// it does not know, also those in the suspicions that the search is to answer.
func (t Target) DescribeSearch(ctx context.Context, timeout time.Duration, goal, without string) (*wire.Description, error) {
	return t.describe(ctx, timeout, wire.Config{Mode: wire.Describe, BeforeSearch: true, Goal: goal, Without: without})
}

func (t Target) describe(ctx context.Context, timeout time.Duration, c wire.Config) (d *wire.Description, err error) {
	for range MaxIdleDeaths {
		d, err = t.describeOnce(ctx, timeout, c)
		if again, _ := Spill(err); again {
			continue
		}
		if e := (*TargetError)(nil); !errors.As(err, &e) || !strings.HasSuffix(e.What, "(signal: killed)") {
			break
		}
	}
	return d, err
}

func (t Target) describeOnce(ctx context.Context, timeout time.Duration, c wire.Config) (*wire.Description, error) {
	p, err := t.launch(c, Counters{})
	if err != nil {
		return nil, err
	}
	slow, limit := newStall(timeout, p.cmd.Process.Pid), beginning*timeout
	m, err := p.answer(ctx, slow.period(), func() bool { return slow.since(0, limit) }, nil)
	p.end()
	switch {
	case err == errExited:
		return nil, undescribed(t, p)
	case err == errHung:
		return nil, &TargetError{fmt.Sprintf("the test binary hangs before %s calls f.Fuzz (no answer in %v)", t.Name, limit), death.Steady(p.output.String())}
	case m.Error != "":
		return nil, &TargetError{What: m.Error}
	}
	return m.Description, err
}

// refusal matches what package cluster says of a wrong -set, -x without or suspicion.
var refusal = regexp.MustCompile(`cluster\.Fuzz: ((?:-set|-x without|a suspicion): .*)`)

// mistake matches what it says of a wrong harness.
var mistake = regexp.MustCompile(`\S+\.go:\d+: cluster\.Fuzz: .*(\n {8}.*)*`)

// undescribed returns the reason why a target ended without a description.
func undescribed(t Target, p *process) error {
	printed := p.output.String()
	before := fmt.Sprintf("before %s called f.Fuzz", t.Name)
	switch {
	case p.ownFault() != nil:
		return p.ownFault()
	case strings.Contains(printed, "testing: warning: no tests to run"):
		return &TargetError{What: fmt.Sprintf("the test binary has no fuzz function %s", t.Name)}
	case crash.Report(printed) != "":
		return &TargetError{"the test binary panicked " + before, printed}
	case refusal.MatchString(printed):
		return &TargetError{What: t.Name + " refuses " + refusal.FindStringSubmatch(printed)[1]}
	case mistake.MatchString(printed):
		return &TargetError{What: mistake.FindString(printed)}
	case !p.cmd.ProcessState.Success():
		return &TargetError{fmt.Sprintf("the test binary ended %s (%v)", before, p.cmd.ProcessState), printed}
	default:
		return &TargetError{fmt.Sprintf("the test binary ended %s (does TestMain call m.Run, and %s reach f.Fuzz on every path?)", before, t.Name), printed}
	}
}
