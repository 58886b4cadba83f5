package explanation

import (
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// sections has a method for each section of an explanation. A section that has nothing to say adds nothing.
type sections struct{ *explain.Report }

// Screen returns what matters most. The last line is more, which says how to see the rest.
func Screen(report *explain.Report, more string) string {
	r := sections{report}
	style := r.Engine.Style()
	screen := r.join(append([]doc.Report{r.briefFailure, r.unfinished}, r.listed(style.Screen)...)...)
	if len(style.BelowScreen) == 0 {
		return doc.Screen(screen, more)
	}
	return strings.TrimRight(doc.Screen(screen, ""), "\n") + "\n\n" + doc.Text(r.join(r.listed(style.BelowScreen)...)) + "\n" + more + "\n"
}

// listed returns the brief forms of some sections.
func (r sections) listed(list []engine.Section) []doc.Report {
	brief := map[engine.Section]doc.Report{
		engine.Events: r.events, engine.Run: r.run, engine.Steps: r.steps, engine.Conclusion: r.conclusion,
		engine.Cause: r.briefCause, engine.ShortCause: r.shortCause, engine.Waits: r.waits, engine.Repeats: r.repeats,
		engine.Value: r.value, engine.Suspects: r.suspects, engine.Branches: r.branches,
	}
	return ordered.Map(list, func(s engine.Section) doc.Report { return brief[s] })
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
