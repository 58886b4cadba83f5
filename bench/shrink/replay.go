package shrink

import (
	"context"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A replayed is what ijongo replay has said.
type replayed struct {
	*process
	wire.Outcome      // only Fault, Text and Timeline, of whichever seed has failed
	ownSeed      bool // that is the scenario's
	refused      bool // the command cannot read the scenario, or no seed takes its steps
}

var (
	firstFails = regexp.MustCompile(`(?m)^fails (with seed \d+|in the very run that was recorded)\n\z`)
	inScenario = regexp.MustCompile(`\.scenario:\d+:\d+: (.*)`)
	endOfRun   = regexp.MustCompile(`(?m)^[\d.]+ end of run (\w+)`)
)

func (j *Job) replay(ctx context.Context, args ...string) (*replayed, error) {
	p, err := j.execute(ctx, 0, append([]string{"replay"}, args...)...)
	if err != nil {
		return nil, err
	}
	r := parseReplay(p)
	if p.code > 1 && !r.refused {
		return nil, p.failed()
	}
	return r, nil
}

func parseReplay(p *process) *replayed {
	r := &replayed{process: p, ownSeed: firstFails.MatchString(p.stdout), refused: p.code == 2 && inScenario.MatchString(p.stderr)}
	timeline, report, failed := strings.Cut("\n"+p.stdout, "\n--- FAIL: ")
	r.Timeline = strings.Split(timeline, "\n")[1:]
	if failed {
		report = strings.TrimSuffix(report, "\n")
		r.Fault, r.Text = wire.Violated, report[:strings.LastIndexByte(report, '\n')+1] // the verdict may quote what was expected
	}
	return r
}

// hash is that of the run in the timeline, or empty.
func (r *replayed) hash() string {
	if m := endOfRun.FindStringSubmatch(r.stdout); m != nil {
		return m[1]
	}
	return ""
}

// objection says why an input does not show a bug, or is empty if it does.
func (r *replayed) objection(b *runner.Bug) string {
	if r.refused {
		return "the input is refused: " + inScenario.FindStringSubmatch(r.stderr)[1]
	}
	if doubt := b.Doubt(&r.Outcome); doubt != "" {
		return "the failure " + doubt
	}
	return ""
}
