package judge

import (
	"fmt"

	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Scenario is a scenario on disk.
type Scenario struct {
	*scenario.Scenario
	Path string
}

// ReadScenario reads a file. An error names it.
func ReadScenario(path string) (*Scenario, error) {
	text, err := textfile.Read(path, scenario.MaxSize)
	if err != nil {
		return nil, err
	}
	return ParseScenario(path, text)
}

// ParseScenario parses the text of a file, in any encoding that an editor may have saved.
func ParseScenario(path string, text []byte) (*Scenario, error) {
	s, err := scenario.ParseFile(path, textfile.Decode(text))
	if err != nil {
		return nil, fmt.Errorf("%s:%w", path, err)
	}
	return &Scenario{s, path}, nil
}

// Errorf returns an error at a place in the file.
func (s *Scenario) Errorf(at scenario.Pos, format string, args ...any) error {
	return fmt.Errorf("%s:%w", s.Path, scenario.Pos{Line: max(at.Line, 1), Col: max(at.Col, 1)}.Errorf(format, args...))
}
