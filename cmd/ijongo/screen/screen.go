package screen

import (
	"io"
	"os"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/term"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
)

// A Screen shows a campaign while Run runs. What it receives before or after that is lost.
type Screen struct{ program *tea.Program }

// IsTerminal reports whether a Screen can be shown on f.
func IsTerminal(f *os.File) bool { return term.IsTerminal(f.Fd()) }

// Width returns the columns of a terminal, or 80 if it does not say.
func Width(f *os.File) int {
	if width, _, err := term.GetSize(f.Fd()); err == nil && width > 2 {
		return width
	}
	return 80
}

// New returns the screen of a campaign. Below the title it shows where and how the campaign
// runs. The key that ends the campaign calls stop.
func New(out io.Writer, title, place string, stop func()) *Screen {
	return &Screen{tea.NewProgram(newModel(title, place, stop), tea.WithOutput(out), tea.WithoutSignalHandler())}
}

// Run shows the screen until Close. It returns an error if the user does not wait for that,
// or if the terminal does not work.
func (s *Screen) Run() error {
	_, err := s.program.Run()
	return err
}

// Close ends Run and restores the terminal.
func (s *Screen) Close() { s.program.Quit() }

// Progress and State update the screen.
func (s *Screen) Progress(p progress.Progress) { s.program.Send(p) }
func (s *Screen) State(word string)            { s.program.Send(State(word)) }

// Report adds a failure, with the text to show. The first line of the text says what went wrong.
func (s *Screen) Report(f *folder.Failure, text string) { s.program.Send(finding{f, text}) }

// Write shows the last line of text at the bottom.
func (s *Screen) Write(text []byte) (int, error) {
	lines := strings.Split(strings.TrimRight(string(text), "\n"), "\n")
	s.program.Send(Note(lines[len(lines)-1]))
	return len(text), nil
}
