package screen

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// A Note is a line of the log.
type Note string

// A State is what the campaign does, such as "running".
type State string

// A sample is what was covered at some time.
type sample struct {
	elapsed             time.Duration
	bins, values, edges int
}

// A finding is a failure with its report.
type finding struct {
	*folder.Failure
	text string
}

// samples is how many samples are kept. If there are more, every other one is dropped.
const samples = 512

// A model is everything on the screen.
type model struct {
	title, place  string
	width, height int
	top           int    // the first line of the body that is shown
	stop          func() // asks for an orderly end
	stopping      bool
	state         State

	now      progress.Progress
	past     []sample
	every    int // reports for one sample
	skipped  int
	failures []finding
	note     Note
}

func newModel(title, place string, stop func()) *model {
	return &model{title: quote.Line(title), place: place, stop: stop, width: 80, height: 24, every: 1, state: "running"}
}

func (m *model) Init() tea.Cmd { return nil }

func (m *model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.width, m.height = msg.Width, msg.Height
	case tea.KeyPressMsg:
		return m, m.key(msg.String())
	case progress.Progress:
		m.progress(msg)
	case finding:
		m.failure(msg)
	case State:
		m.state = msg
	case Note:
		m.note = msg
	}
	return m, nil
}

// key scrolls, or stops the campaign. A second request to stop does not wait for the end.
func (m *model) key(name string) tea.Cmd {
	if name != "q" && name != "ctrl+c" {
		m.scroll(name)
		return nil
	}
	if m.stopping {
		return tea.Interrupt
	}
	m.stopping, m.state = true, "stopping"
	m.stop()
	return nil
}

func (m *model) scroll(key string) {
	page, last := m.room(), max(len(m.body())-m.room(), 0)
	by := map[string]int{"down": 1, "j": 1, "up": -1, "k": -1, "pgdown": page, "space": page, "pgup": -page, "end": last, "home": -last}
	m.top = max(0, min(min(m.top, last)+by[key], last))
}

func (m *model) progress(p progress.Progress) {
	m.now = p
	if m.skipped++; m.skipped < m.every {
		return
	}
	m.skipped = 0
	m.past = append(m.past, sample{p.Elapsed, p.Bins, p.Values, p.Edges})
	if len(m.past) < samples {
		return
	}
	m.every *= 2
	for k := range samples / 2 {
		m.past[k] = m.past[2*k+1]
	}
	m.past = m.past[:samples/2]
}

// failure adds a failure, or replaces it by its minimized form.
func (m *model) failure(f finding) {
	same := func(old finding) bool {
		return old.Key == f.Key && (old.Name == f.Name || old.Unconfirmed || f.Unconfirmed)
	}
	if i := slices.IndexFunc(m.failures, same); i >= 0 {
		m.failures[i] = f
	} else {
		m.failures = append(m.failures, f)
	}
}
