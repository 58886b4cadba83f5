package main

import (
	"fmt"
	"strconv"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// regainRuns are enough for a steered search to play the best prefix of each max in its corpus.
const regainRuns = 200

// lastReport returns the last progress of the latest campaign, or nil unless that was steered.
func (s *soakTest) lastReport() (*progress.Progress, error) {
	all, err := folder.ReadStatus(s.dir)
	if err != nil || all[0].Progress == nil || all[0].Progress.Steering == nil {
		return nil, err
	}
	return all[0].Progress, nil
}

// noteResumed counts the latest campaign if it has gone on from a prefix of the corpus.
func (s *soakTest) noteResumed() error {
	p, err := s.lastReport()
	if p != nil && p.Steering.Adopted > 0 {
		s.resumed++
	}
	return err
}

// regain checks that one more campaign of a steered cluster gets back to each record at which
// a prefix of the corpus ends.
func (s *soakTest) regain() error {
	if p, err := s.lastReport(); p == nil {
		return err
	}
	stored, err := s.storedRecords()
	if err != nil {
		return err
	}
	if err := s.undisturbed("-execs", strconv.Itoa(regainRuns*s.workers)); err != nil {
		return err
	}
	p, err := s.lastReport()
	if p == nil {
		return err
	}
	fmt.Fprintf(s.out, "soak: %d of %d killed campaigns had gone on from the corpus\n", s.resumed, s.kills)
	for _, b := range p.Best {
		want, ok := stored[b.Name]
		if !ok || b.Verb != "max" {
			continue
		}
		if got, err := strconv.ParseFloat(b.Value, 64); err != nil || got < want {
			return lostError(fmt.Sprintf("the record %v of max %s (the last campaign has reached %s)", want, b.Name, b.Value))
		}
		fmt.Fprintf(s.out, "soak: max %s was %v in the corpus, and %s in the last campaign\n", b.Name, want, b.Value)
	}
	return nil
}

// storedRecords returns the highest value at which a prefix of the corpus ends, by the name of its state.
func (s *soakTest) storedRecords() (map[string]float64, error) {
	files, err := corpus.AllFiles(s.dir)
	if err != nil {
		return nil, err
	}
	records := map[string]float64{}
	for _, f := range files {
		text, err := f.Read()
		if f.Dead || err == nil && !scenario.Is(text) {
			continue
		}
		if err != nil {
			return nil, err
		}
		prefix, err := scenario.Parse(text)
		if err != nil {
			return nil, fmt.Errorf("%s:%w", f.Path, err)
		}
		if n := len(prefix.Steps); n > 0 && prefix.Steps[n-1].When != nil {
			when := prefix.Steps[n-1].When
			value, err := strconv.ParseFloat(when.Value, 64)
			if old, known := records[when.Name]; err == nil && (!known || value > old) {
				records[when.Name] = value
			}
		}
	}
	return records, nil
}
