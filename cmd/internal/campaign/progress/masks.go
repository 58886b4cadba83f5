package progress

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// doubtMasks adds a doubt if the views have left out what was learnt as noise, and nobody has accepted that. A bug that
// shows in nearly every run looks like noise too.
func doubtMasks(p *Progress) {
	if p.Workloads == nil || p.Workloads.Views == nil || !p.Workloads.Views.Unaccepted {
		return
	}
	v := p.Workloads.Views
	var lines []string
	for _, mask := range v.Masks {
		lines = append(lines, "mask "+mask)
	}
	for _, text := range v.Refusals {
		lines = append(lines, fmt.Sprintf("refusal %q", text))
	}
	advice := `read %s, remove the lines that hide a bug, and then delete its line "unaccepted"`
	if v.Unsaved != "" {
		advice = "write those that hide no bug to %s"
	}
	p.addUntested(fmt.Sprintf("nobody has accepted what was learnt as noise: %s (%s)",
		quote.Line(strings.Join(plural.Some(lines, 5), ", ")), fmt.Sprintf(advice, v.File)))
}
