package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// findScenario reads the scenario that s is, or that belongs to its byte input: the one in
// the directory of its failure, or in testdata under the same name.
func (s *schedule) findScenario() (err error) {
	if _, flat, err := args.ParseGoFile(s.text); err == nil && scenario.Is(flat) {
		s.text = flat
	}
	if named := strings.HasSuffix(s.path, campaign.ScenarioExt); named || scenario.Is(s.text) {
		s.scenario, err = target.ParseScenario(s.path, s.text)
		s.written, s.searched = true, !named && inCampaign(s.path) && (s.failure || err == nil && s.scenario.Test == "")
		return err
	}
	dir, twin := filepath.Dir(s.path), ""
	if pkg, name, ok := target.InTestdata(dir, "fuzz"); ok {
		twin = filepath.Join(campaign.ScenarioDir(pkg, name), filepath.Base(s.path)+campaign.ScenarioExt)
	} else if f, err := campaign.LoadFailure(dir); err == nil && filepath.Base(s.path) == "input" {
		twin = f.ScenarioPath()
	}
	text, err := textfile.Read(twin, scenario.MaxSize)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err == nil {
		s.scenario, err = target.ParseScenario(twin, text)
	}
	return err
}

// inCampaign reports whether a file is below a campaign directory.
func inCampaign(path string) bool {
	for dir := filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := campaign.ReadInfo(dir); !errors.Is(err, os.ErrNotExist) {
			return true
		}
	}
	return false
}
