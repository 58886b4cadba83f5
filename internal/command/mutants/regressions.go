package mutants

import (
	"path/filepath"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// readRegressions returns the harness's scenarios in testdata, except those that would test another variant of
// the system than is being scored.
func (s *Session) readRegressions() (inputs [][]byte, err error) {
	if !s.desc.IsCluster() || len(s.Target.Info.Set) > 0 { // a scenario has its own settings
		return nil, nil
	}
	dir := campaign.ScenarioDir(quote.Glob(s.Target.Package.Dir), s.Target.Name)
	files, err := filepath.Glob(filepath.Join(dir, "*"+campaign.ScenarioExt))
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		text, err := textfile.Read(file, scenario.MaxSize)
		if err != nil {
			return nil, err
		}
		stored, err := target.ParseScenario(file, text)
		if err != nil {
			return nil, err
		}
		if b := stored.Build; b.Known == "" && b.Tags == s.Target.Info.Tags && len(b.Env)+len(b.With) == 0 {
			inputs = append(inputs, stored.Format())
		}
	}
	return inputs, nil
}
