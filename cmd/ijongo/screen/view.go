package screen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/cmd/internal/report/summary"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

var (
	bold = lipgloss.NewStyle().Bold(true)
	dim  = lipgloss.NewStyle().Faint(true)
	good = lipgloss.NewStyle().Foreground(lipgloss.Color("2"))
	bad  = lipgloss.NewStyle().Foreground(lipgloss.Color("1")).Bold(true)
)

func (m *model) View() tea.View {
	v := tea.NewView(m.draw())
	v.AltScreen = true
	v.WindowTitle = "ijongo " + m.title
	return v
}

// room returns the number of lines between the head and the foot.
func (m *model) room() int { return max(m.height-3, 0) }

// draw fills the screen: the title, the headline, a part of the body, and the log.
func (m *model) draw() string {
	body, shown := m.body(), make([]string, m.room())
	hidden := max(len(body)-len(shown), 0)
	top := min(m.top, hidden)
	copy(shown, body[top:])
	keys := "q stops  "
	if hidden > 0 {
		keys += fmt.Sprintf("↑↓ %d-%d of %d  ", top+1, top+len(shown), len(body))
	}
	lines := slices.Concat([]string{m.head(), m.headline()}, shown, []string{dim.Render(keys) + quote.Line(string(m.note))})
	for i := range lines {
		lines[i] = ansi.Truncate(lines[i], m.width, "…")
	}
	return strings.Join(lines, "\n")
}

// head returns the title and the state. Only the title gives way on a narrow screen.
func (m *model) head() string {
	state := "  " + string(m.state) + " " + clock(m.now.Elapsed)
	if m.state == "stopping" {
		state = "  stopping, q ends at once"
	}
	return bold.Render(ansi.Truncate("ijongo "+m.title, m.width-len(state), "…")) + state
}

// headline returns the result so far.
func (m *model) headline() string {
	p, distinct := &m.now, len(m.failures)
	result, runs := bold.Render("no failures"), number(p.Runs)+" runs"
	if distinct > 0 {
		result = bad.Render(plural.Of(distinct, "failure"))
	}
	if p.Runs == 1 {
		runs = "1 run"
	}
	if p.Shrinking != "" {
		return fmt.Sprintf("%s in %s, shrinking: %s", result, runs, quote.Line(p.Shrinking))
	}
	return fmt.Sprintf("%s in %s (%s)", result, runs, p.Rate())
}

// body returns all lines that can be scrolled to. Only the latest failure comes first, so that many of them do
// not bury the rest.
func (m *model) body() []string {
	const linesOfRow = 3
	latest := max(len(m.failures)-1, 0)
	return slices.Concat(
		m.section("failure", reports(m.failures[latest:])),
		m.section("what the runs did", summary.Live(&m.now).Within(m.width, linesOfRow)),
		m.section("warnings", m.warnings()),
		m.section("coverage", m.coverage()),
		m.section("best values", m.best()),
		m.section("other failures", reports(m.failures[:latest])),
		m.section("search", "  "+quote.Line(m.place)+"\n"+instances(m.now.AFL)),
	)
}

// section returns a text below its title, or nothing if it is empty. A line that is too wide continues on the next.
func (m *model) section(title, text string) []string {
	if text == "" {
		return nil
	}
	lines := []string{dim.Render("─ ") + bold.Render(title) + dim.Render(" "+strings.Repeat("─", max(m.width-len(title)-3, 0)))}
	for line := range strings.Lines(text) {
		line = strings.ReplaceAll(strings.TrimRight(line, " \n"), "\t", "    ")
		if ansi.StringWidth(line) <= m.width {
			lines = append(lines, line)
			continue
		}
		words := strings.TrimLeft(line, " ")
		margin := line[:min(len(line)-len(words), m.width/4)]
		for i, part := range strings.Split(lipgloss.Wrap(words, m.width-len(margin)-2, ""), "\n") {
			lines = append(lines, margin+strings.Repeat("  ", min(i, 1))+part)
		}
	}
	return lines
}

func reports(failures []finding) string {
	var b strings.Builder
	for _, f := range slices.Backward(failures) {
		title, rest, _ := strings.Cut(quote.Terminal(f.text), "\n")
		fmt.Fprintf(&b, "  %s\n%s\n", bad.Render(title), strings.TrimRight(rest, "\n"))
	}
	return b.String()
}

// row returns a line whose columns are those of an account.
func row(name, format string, args ...any) string {
	return fmt.Sprintf("  %-11s %s\n", quote.Line(name), fmt.Sprintf(format, args...))
}

// warnings says why the headline may promise too much.
func (m *model) warnings() (text string) {
	p := &m.now
	if p.Unchecked {
		text += row("checks", "%s", report.Unchecked)
	}
	for _, doubt := range p.Doubts {
		text += row("doubt", "%s", quote.Line(doubt))
	}
	if n := p.Undecided(); n > 0 {
		text += row("checks", "could not decide %s", plural.Of(n, "run"))
	}
	if p.Known > 0 {
		text += row("known bugs", "failed %s", plural.Of(p.Known, "run"))
	}
	if len(p.Unstable) > 0 {
		text += row("unstable", "not deterministic: %s", quote.Line(strings.Join(p.Unstable, ", ")))
	}
	if len(p.Muted) > 0 {
		text += row("muted", "new in too many runs: %s", quote.Line(strings.Join(p.Muted, ", ")))
	}
	return text
}

// instances shows the statistics of afl-fuzz, if it searches.
func instances(a *progress.Instances) string {
	if a == nil {
		return ""
	}
	return row("afl-fuzz", "%v, cycle %d, %d imported", a, a.Cycles+1, a.Imported)
}

// coverage shows how each count has grown, and how much of each covergroup is covered.
func (m *model) coverage() string {
	const labels, widest = 30, 24 // the columns before a plot, and those of it
	p, width := &m.now, max(min(m.width-labels, widest), 0)
	growth := func(name string, now any, of func(sample) int) string {
		values := ordered.Map(m.past, func(s sample) float64 { return float64(of(s)) })
		return row(name, "%-15v %s", now, good.Render(spark(values, width)))
	}
	text := growth("edges", p.Edges, func(s sample) int { return s.edges })
	if p.AFL == nil && p.Values > 0 { // afl-fuzz has one map for everything
		text += growth("values", p.Values, func(s sample) int { return s.values })
	}
	if p.Wanted > 0 {
		text += growth("bins", fmt.Sprint(p.Bins, " of ", p.Wanted), func(s sample) int { return s.bins })
	}
	for _, g := range p.Groups {
		text += row(" "+g.Title(), "%-15s %s", fmt.Sprint(g.Covered, " of ", g.Wanted), bar(g.Covered, g.Wanted, width))
	}
	if label, news := latest(p); news != "" {
		text += ansi.Truncate(strings.TrimSuffix(row(label, "%s", quote.Line(news)), "\n"), m.width, "…")
	}
	return text
}

// latest says when the coverage of bytes or nodes last grew. Other searches know only when they last kept an input.
func latest(p *progress.Progress) (label, news string) {
	switch g := p.Growth; {
	case g != nil && g.Run == 0:
		return "last new", "nothing in this search"
	case g != nil:
		return "last new", clock(p.Elapsed-g.When) + " ago, " + g.What
	case p.LastFind > 0:
		return "last kept", strings.Join(append([]string{clock(p.Elapsed-p.LastFind) + " ago"}, p.KeptFor...), ", ")
	}
	return "", ""
}

func (m *model) best() (text string) {
	for _, v := range m.now.Best {
		text += fmt.Sprintf("  %-27s %s\n", quote.Line(v.Verb+" "+v.Name), quote.Line(v.Value))
	}
	return text
}

// clock formats a duration to the second.
func clock(d time.Duration) string { return max(d, 0).Truncate(time.Second).String() }

// number formats n with a unit if it is long.
func number(n uint64) string {
	switch {
	case n >= 1_000_000_000:
		return fmt.Sprintf("%.2fG", float64(n)/1e9)
	case n >= 1_000_000:
		return fmt.Sprintf("%.2fM", float64(n)/1e6)
	case n >= 100_000:
		return fmt.Sprintf("%.0fk", float64(n)/1e3)
	}
	return fmt.Sprint(n)
}
