package screen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/quote"
)

var (
	bold = lipgloss.NewStyle().Bold(true)
	dim  = lipgloss.NewStyle().Faint(true)
	good = lipgloss.NewStyle().Foreground(lipgloss.Color("2"))
	bad  = lipgloss.NewStyle().Foreground(lipgloss.Color("1")).Bold(true)
)

// A block is a part of the screen with a title. An elastic one shows as many rows as fit.
type block struct {
	title   string
	rows    []string
	elastic bool
}

// wide is the least width for two columns.
const wide = 100

func (m *model) View() tea.View {
	v := tea.NewView(m.draw())
	v.AltScreen = true
	v.WindowTitle = "ijongo " + m.title
	return v
}

// draw fills the screen: a heading, blocks in one or two columns, and the log.
func (m *model) draw() string {
	room := max(m.height-3, 0)
	left := []block{m.runs(), m.coverage(), m.failed(), m.arms()}
	right := []block{m.holes(), m.best(), m.finds()}
	var body []string
	if m.width >= wide {
		half := m.width/2 - 1
		a, b := m.column(left, half, room), m.column(right, m.width-half-2, room)
		body = beside(a, b, half)
	} else {
		body = m.column(append(left, right...), m.width, room)
	}
	body = append(body, make([]string, room)...) // empty lines fill the rest
	lines := slices.Concat(m.head(), body[:room], []string{m.foot()})
	for i := range lines {
		lines[i] = ansi.Truncate(lines[i], m.width, "…")
	}
	return strings.Join(lines, "\n")
}

func (m *model) head() []string {
	state := string(m.state)
	if m.state == "stopping" {
		state = "stopping, q ends at once"
	}
	first := bold.Render("ijongo "+m.title) + "  " + state + " " + clock(m.now.Elapsed)
	return []string{first, dim.Render(quote.Line(m.place))}
}

func (m *model) foot() string {
	if m.note != "" {
		return dim.Render("q stops  ") + quote.Line(string(m.note))
	}
	return dim.Render("q stops")
}

// column lays out blocks below each other. Rows that are left over are shared among the
// elastic ones.
func (m *model) column(blocks []block, width, room int) (lines []string) {
	left, elastic := room, 0
	for _, b := range blocks {
		if b.elastic {
			elastic++
			left -= 1 + min(1, len(b.rows))
		} else {
			left -= 1 + len(b.rows)
		}
	}
	for _, b := range blocks {
		rows := b.rows
		if b.elastic {
			extra := max(left, 0) / elastic
			n := min(len(rows), 1+extra)
			rows = rows[:n]
			left -= max(n-1, 0)
			elastic--
		}
		rule := strings.Repeat("─", max(width-len([]rune(b.title))-3, 0))
		lines = append(lines, dim.Render("─ ")+bold.Render(b.title)+dim.Render(" "+rule))
		lines = append(lines, rows...)
	}
	for i := range lines {
		lines[i] = ansi.Truncate(lines[i], width, "…")
	}
	return lines
}

// beside puts two columns side by side, the first of the given width.
func beside(a, b []string, width int) (lines []string) {
	for i := range max(len(a), len(b)) {
		var l, r string
		if i < len(a) {
			l = a[i]
		}
		if i < len(b) {
			r = b[i]
		}
		lines = append(lines, l+strings.Repeat(" ", max(width-ansi.StringWidth(l), 0)+2)+r)
	}
	return lines
}

func row(name, format string, args ...any) string {
	return fmt.Sprintf(" %-11s ", quote.Line(name)) + fmt.Sprintf(format, args...)
}

// sparkWidth is the width of the plots.
const sparkWidth = 24

func (m *model) plot(of func(sample) float64) string {
	values := make([]float64, len(m.past))
	for i, s := range m.past {
		values[i] = of(s)
	}
	return good.Render(spark(values, sparkWidth))
}

func (m *model) runs() block {
	p := &m.now
	rows := []string{
		row("runs", "%-8s %10s %s", number(p.Runs), p.Rate(), m.plot(func(s sample) float64 { return float64(s.rate) })),
		row("events", "%-10s workers %d", number(p.Events), p.Workers),
		row("corpus", "%-10s last find %s ago", number(uint64(p.Corpus)), clock(p.Elapsed-p.LastFind)),
	}
	if p.AFL != nil {
		return block{title: "runs", rows: append(rows, instances(p.AFL)...)}
	}
	if p.Checked > 0 {
		rows = append(rows, row("second runs", "%.1f %% the same", 100*p.Steady()))
	} else {
		rows = append(rows, row("second runs", "none"))
	}
	if len(p.Unstable) > 0 {
		rows = append(rows, row("unstable", "%s", strings.Join(p.Unstable, ", ")))
	}
	if n := p.Undecided(); n > 0 {
		rows = append(rows, row("not decided", "%s", number(n)))
	}
	if len(p.Muted) > 0 {
		rows = append(rows, row("muted", "%s", strings.Join(p.Muted, ", ")))
	}
	return block{title: "runs", rows: rows}
}

// instances shows the statistics of afl-fuzz.
func instances(a *campaign.Instances) []string {
	stability := "not known yet"
	if a.Stability > 0 {
		stability = fmt.Sprintf("%.2f %%", 100*a.Stability)
	}
	return []string{
		row("stability", "%-13s cycle %d", stability, a.Cycles+1),
		row("afl-fuzz", "%d crashes, %d hangs, %d imported", a.Crashes, a.Hangs, a.Imported),
	}
}

func (m *model) coverage() block {
	p := &m.now
	var rows []string
	if p.Wanted > 0 {
		rows = append(rows, row("bins", "%-18s %s", fmt.Sprintf("%d of %d", p.Bins, p.Wanted), m.plot(func(s sample) float64 { return float64(s.bins) })))
	}
	if p.AFL == nil { // afl-fuzz has one map for everything
		rows = append(rows, row("values", "%-18d %s", p.Values, m.plot(func(s sample) float64 { return float64(s.values) })))
	}
	rows = append(rows, row("edges", "%-18d %s", p.Edges, m.plot(func(s sample) float64 { return float64(s.edges) })))
	return block{title: "coverage", rows: rows}
}

func (m *model) arms() block {
	b := block{title: "arms and channels", elastic: true}
	for _, a := range m.now.Arms {
		b.rows = append(b.rows, row(a.Name, "%s %3.0f %%  %d finds", bar(a.Share, 12), 100*a.Share, a.Finds))
	}
	if len(m.now.Channels) > 0 {
		b.rows = append(b.rows, row("new in", "%s", m.now.NewIn()))
	}
	return b
}

func (m *model) holes() block {
	b := block{title: "holes", elastic: true}
	for _, g := range m.now.Groups {
		share := float64(g.Covered) / float64(max(g.Wanted, 1))
		b.rows = append(b.rows, row(g.Title(), "%s %5d of %d", bar(share, 12), g.Wanted-g.Covered, g.Wanted))
	}
	return b
}

func (m *model) best() block {
	b := block{title: "best values", elastic: true}
	for _, v := range m.now.Best {
		b.rows = append(b.rows, fmt.Sprintf(" %-28s %s", quote.Line(v.Verb+" "+v.Name), quote.Line(v.Value)))
	}
	return b
}

func (m *model) finds() block {
	b := block{title: "last finds", elastic: true}
	for _, f := range slices.Backward(m.now.Finds) {
		why := f.Why
		if len(f.For) > 0 {
			why = strings.Join(f.For, ", ")
		}
		b.rows = append(b.rows, row(clock(f.When), "%s", quote.Line(why)))
	}
	return b
}

func (m *model) failed() block {
	b, distinct := block{elastic: true}, 0
	if m.now.Shrinking != "" {
		b.rows = append(b.rows, " "+dim.Render("shrinking: "+quote.Line(m.now.Shrinking)))
	}
	for _, f := range slices.Backward(m.failures) {
		if b.rows = append(b.rows, " "+bad.Render(quote.Line(f.Key))+" "+detail(f)); f.SymptomOf == "" {
			distinct++
		}
	}
	b.title = fmt.Sprintf("failures: %d", distinct)
	return b
}

func detail(f *campaign.Failure) string {
	text := fmt.Sprintf("%d %s", f.Size, f.Unit())
	if f.Flaky() {
		text += ", in " + f.Rate() + " runs"
	}
	switch {
	case f.SymptomOf != "":
		text += ", a symptom of " + quote.Line(f.SymptomOf)
	case f.Cause != nil:
		text += ", needs: " + quote.Line(f.Cause.Text)
	}
	return dim.Render(text)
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
