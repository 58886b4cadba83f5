package explain

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/story"
)

// maxIssue is the longest text that GitHub takes for an issue. GitHub counts characters, so a limit in bytes
// is safe.
const maxIssue = 65536

// WriteMarkdown writes a bug report. It has no path of this machine, and fits into an issue: long
// texts are cut, and an input that does not fit is left out.
func (r *Report) WriteMarkdown(w io.Writer) error {
	lines, err := r.keyLines()
	if err != nil {
		return err
	}
	for room := maxIssue / 4; ; room /= 2 {
		m := &bugReport{Report: r, room: room}
		m.writeTitle()
		m.writeCause()
		m.writeFailure()
		m.writePicture()
		m.writeInput()
		m.writeStudy()
		m.writeLines(lines)
		m.writeVersions()
		m.writeReplay()
		if m.Len() <= maxIssue || room == 0 {
			_, err := io.WriteString(w, m.String())
			return err
		}
	}
}

// A bugReport is a report in Markdown that is being written. All text from the user's code goes through its
// methods.
type bugReport struct {
	*Report
	strings.Builder
	room int // about the bytes of a block or a list
}

// These constants bound text from the user's code, in characters.
const (
	longestTitle    = 200
	longestLine     = 300
	longestSentence = 1000
)

func (m *bugReport) paragraph(format string, args ...any) { fmt.Fprintf(m, "\n"+format+"\n", args...) }

// public returns a text without local paths, cut to some characters.
func (m *bugReport) public(text string, most int) string {
	return quote.Cut(source.Public(m.paths.hide(text)), min(most, m.room))
}

func (m *bugReport) code(text string) string { return quote.Code(m.public(text, longestLine)) }

// fitting returns as many of the first lines as fit into the room, and then a line that says how many are
// missing.
func (m *bugReport) fitting(lines []string) []string {
	size := 0
	for i, line := range lines {
		size += len(line) + 1
		if size > m.room && i > 0 {
			return append(lines[:i:i], fmt.Sprintf("(and %d more)", len(lines)-i))
		}
	}
	return lines
}

// block writes a fenced text, with long lines cut.
func (m *bugReport) block(text string) {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	for i, line := range lines {
		lines[i] = m.public(line, longestLine)
	}
	m.paragraph("%s", quote.Fence("text", strings.Join(m.fitting(lines), "\n")))
}

// list writes items that are Markdown.
func (m *bugReport) list(items []string) {
	if len(items) > 0 {
		m.paragraph("- %s", strings.Join(m.fitting(items), "\n- "))
	}
}

func (m *bugReport) sentences(all []string) {
	var items []string
	for _, s := range all {
		items = append(items, quote.Sentence(m.public(s, longestSentence)))
	}
	m.list(items)
}

// writeTitle names the symptom of a cluster, and the function in which its cause is.
func (m *bugReport) writeTitle() {
	title := m.Test + ": " + m.Key
	if m.Cluster {
		title = m.Headline()
		title = strings.ToUpper(title[:1]) + title[1:] + m.occasion()
	}
	fmt.Fprintf(m, "# %s\n", quote.Sentence(m.public(title, longestTitle)))
}

// occasions has how a title ends, by the kind of the first cause.
var occasions = map[experiment.Kind]string{
	experiment.Error: ", after an I/O error in %s", experiment.Loss: ", after a power cut that follows %s",
	experiment.Delay: ", after a delay in %s", experiment.Crash: ", after a crash in %s",
}

func (m *bugReport) occasion() string {
	causes := m.Diagnosis.Confirmed()
	if len(causes) == 0 {
		return ""
	}
	places := causes[0].Places
	if len(places[0].Stack) == 0 || len(places) > 1 && places[1].Role == places[0].Role { // none of several stands for all
		return ""
	}
	return fmt.Sprintf(occasions[causes[0].Kind], places[0].Callers()[0].Func)
}

// writeCause writes what the screen of a cluster has on its cause, with more callers.
func (m *bugReport) writeCause() {
	if !m.Cluster {
		return
	}
	m.paragraph("## Cause")
	for _, part := range [][]string{m.causeLines(mostCallers), m.waits(mostDetail), m.suspectLines(mostDetail)} {
		for len(part) > 0 { // a sentence, and the indented lines below it
			end := 1
			for end < len(part) && strings.HasPrefix(part[end], " ") {
				end++
			}
			sentence := strings.TrimPrefix(part[0], "Cause: ")
			m.paragraph("%s", quote.Sentence(m.public(strings.ToUpper(sentence[:1])+sentence[1:], longestSentence)))
			if end > 1 {
				m.block(strings.ReplaceAll(strings.Join(part[1:end], "\n"), "\n    ", "\n")[len("    "):])
			}
			part = part[end:]
		}
	}
	m.paragraph("## Failure")
}

func (m *bugReport) writeFailure() {
	how := "a fuzzer"
	if m.Scenario != nil || len(m.Records) > 0 {
		how = "a deterministic simulator that injects faults"
	}
	m.paragraph("[ijongo](https://github.com/ijongo/ijongo), %s, reproduces this failure:", how)
	m.block(m.Message())
}

func (m *bugReport) writePicture() {
	if p := m.Picture(); p != nil {
		m.paragraph("## %s", quote.Sentence(m.public(p.Title, longestTitle)))
		m.block(p.String())
		m.sentences(p.Notes)
	}
}

func (m *bugReport) writeInput() {
	m.paragraph("## %s", m.inputName("Scenario", "Input"))
	if !m.inputFits() {
		m.paragraph("It has %s, too many for this report; `ijongo minimize` finds a shorter one.", plural.Of(len(m.Replay.Input), "byte"))
		return
	}
	m.paragraph("%s", quote.Fence("", m.paths.hide(m.Replay.Input)))
}

// inputFits reports whether the input is in the report. A part of one would be of no use.
func (m *bugReport) inputFits() bool { return len(m.Replay.Input) <= 3*m.room }

func (m *bugReport) inputName(scenario, bytes string) string {
	if m.Replay.Scenario {
		return scenario
	}
	return bytes
}

func (m *bugReport) writeStudy() {
	if len(m.Summary) > 0 {
		m.paragraph("## With other seeds")
		m.sentences(m.Summary)
	}
	for _, l := range m.Lives {
		m.paragraph("## %s", quote.Sentence(m.public(l.Title(), longestTitle)))
		var events strings.Builder
		writeEvents(&events, l.Events)
		if events.Len() > 0 {
			m.block(events.String())
		}
		m.sentences(slices.Concat([]string{l.Conclusion}, l.Doubts))
	}
}

func (m *bugReport) writeLines(lines string) {
	if lines == "" {
		return
	}
	m.paragraph("## The lines that matter")
	if len(m.Records) > 0 {
		m.paragraph("These are chosen from %s. Times are simulated seconds, and the clients run on `harness`.", plural.Of(len(m.Timeline), "line"))
	}
	if m.NearRun && strings.Contains(lines, "| [finding] ") {
		m.paragraph("The times of findings are approximate.")
	}
	m.block(lines)
	m.sentences(m.Conclusion())
}

// keyLines returns the key lines of a cluster's timeline, or the end of a library's diagram.
func (r *Report) keyLines() (string, error) {
	var b strings.Builder
	if len(r.Records) == 0 {
		told := story.Of(nil, r.Timeline)
		told.Rows = told.Rows[max(0, len(told.Rows)-KeyLines):]
		err := told.Write(&b, r.margin)
		return b.String(), err
	}
	for _, l := range r.Lines(r.Evidence()) {
		if l.Key {
			l.Text, _, _ = strings.Cut(l.Text, "\n")
			b.WriteString(l.String() + "\n")
		}
	}
	return b.String(), nil
}

// Conclusion returns the sentences on the chances of a schedule that has no summary.
func (r *Report) Conclusion() []string {
	if len(r.Summary) > 0 || len(r.Records) > 0 {
		return nil
	}
	return slices.DeleteFunc(strings.Split(r.conclusion(), "\n"), func(s string) bool { return s == "" })
}

func (m *bugReport) writeVersions() {
	items := func(versions []Version) (all []string) {
		for _, v := range versions {
			all = append(all, quote.Markdown(m.public(v.Name, longestLine))+" "+m.code(v.Version))
		}
		return all
	}
	m.paragraph("## Versions")
	m.list(items(m.Versions))
	if len(m.Dependencies) > 0 {
		m.paragraph("<details><summary>%s</summary>", plural.Of(len(m.Dependencies), "other module"))
		m.list(items(m.Dependencies))
		m.paragraph("</details>")
	}
}

func (m *bugReport) writeReplay() {
	r := &m.Replay
	m.paragraph("## To replay it")
	m.paragraph("%s", r.Needs(m.code))
	if clone := r.Clone(); clone != nil {
		m.commands(clone)
	}
	where := "above"
	if !m.inputFits() {
		where = "that this report lacks"
	}
	m.paragraph("In its directory, save the %s %s as %s, and run:", m.inputName("scenario", "input"), where, m.code(r.File))
	m.commands(r.Commands)
}

func (m *bugReport) commands(lines []string) {
	m.paragraph("%s", quote.Fence("sh", m.public(strings.Join(lines, "\n"), m.room)))
}
