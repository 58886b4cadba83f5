package explanation

import (
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
)

// sections has a method for each section of an explanation. A section that has nothing to say adds nothing.
type sections struct{ *explain.Report }

// Screen returns what matters most. The last line is more, which says how to see the rest.
func Screen(report *explain.Report, more string) string {
	r := sections{report}
	if !r.Engine.Causes {
		return doc.Screen(r.join(r.briefFailure, r.unfinished, r.events, r.conclusion), more)
	}
	if !r.Engine.Servers { // the diagram follows the screen, because it must not fold what has led to the failure
		screen := doc.Screen(r.join(r.briefFailure, r.unfinished, r.shortCause, r.waits, r.repeats, r.branches), "")
		return strings.TrimRight(screen, "\n") + "\n\n" + doc.Text(r.join(r.run)) + "\n" + more + "\n"
	}
	return doc.Screen(r.join(r.briefFailure, r.unfinished, r.briefCause, r.waits, r.value, r.suspects, r.steps), more)
}

// Long returns all of an explanation. Unless whole is set, a long diagram is shortened.
func Long(report *explain.Report, whole bool) string {
	r := sections{report}
	return doc.Text(r.join(r.failure, r.unfinished, r.shortened, r.cause, r.allWaits, r.repeats, r.cycle, r.study, r.shared, r.lives, r.diagram(whole)))
}

// BugReport returns Markdown that has no path of this machine, and fits into an issue.
func BugReport(report *explain.Report) string {
	r := sections{report}
	if !r.Reproduced() {
		return doc.Issue(r.join(r.title, r.unfinished), r.Paths.Hide)
	}
	return doc.Issue(r.join(r.title, r.unfinished, r.shortened, r.cause, r.waits, r.suspects, r.reproduced, r.cycle, r.input, r.study, r.lives,
		r.keyLines, r.versions, r.replay), r.Paths.Hide)
}

func (r sections) join(all ...doc.Report) doc.Report {
	return func(d *doc.Document) {
		d.Sources = r.Sources
		for _, section := range all {
			d.Gap()
			section(d)
		}
	}
}
