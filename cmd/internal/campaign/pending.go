package campaign

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// pending is the inputs to confirm that do not come from the search: what an
// earlier campaign has set aside, what instances of AFL++ in the directory report as
// crashes, and what those that a campaign has started report as hangs. Each is
// confirmed once.
type pending struct {
	folder  *folder.Folder
	config  *Config
	final   bool              // no instance of this campaign writes any more
	aside   []string          // names in suspects/ when the campaign began
	records []*folder.Failure // that were unconfirmed then
	seen    seenFiles         // of files that have been read
	judged  map[string]bool   // names of inputs, also by earlier campaigns
	file    *os.File          // of these names, one a line
}

func openPending(c *Config, unconfirmed []*folder.Failure) (*pending, error) {
	f := c.Folder
	p := &pending{folder: f, config: c, records: unconfirmed, seen: make(seenFiles), judged: make(map[string]bool)}
	names, err := os.ReadFile(f.JudgedFile())
	if err := wholefile.IgnoreMissing(err); err != nil {
		return nil, err
	}
	for name := range strings.FieldsSeq(string(names)) {
		p.judged[name] = true
	}
	suspects, err := os.ReadDir(f.SuspectsDir())
	for _, e := range suspects {
		if corpus.IsName(e.Name()) {
			p.aside = append(p.aside, e.Name())
		}
	}
	return p, wholefile.IgnoreMissing(err)
}

func (p *pending) close() error {
	if p.file == nil {
		return nil
	}
	return p.file.Close()
}

const leftUnconfirmed = "an earlier campaign left it unconfirmed"

// next is an input that has not been judged, and why it is; nil if there is
// none.
func (p *pending) next() (*triage.Suspect, error) {
	for len(p.records) > 0 {
		f := p.records[0]
		if p.records = p.records[1:]; !p.judged[corpus.Name(f.Original)] {
			s := newPending(f.Original, f.Ending, leftUnconfirmed)
			s.Record = f
			s.FoundIn = f.FoundIn
			return s, nil
		}
	}
	for len(p.aside) > 0 {
		name := p.aside[0]
		p.aside = p.aside[1:]
		input, err := os.ReadFile(filepath.Join(p.folder.SuspectsDir(), name))
		switch {
		case err != nil: // it has been cleared
		case !p.judged[name]:
			return newPending(input, wire.Crash, leftUnconfirmed), nil
		default: // it did no harm then, so that its place is in the corpus, if it had one
			if err := p.folder.Restore(input); err != nil {
				return nil, err
			}
		}
	}
	writers, err := corpus.Writers(p.folder.Dir)
	if err != nil {
		return nil, err
	}
	for _, w := range writers {
		s, err := p.saved(corpus.Crashes, w, wire.Crash, "AFL says that it crashes")
		if s == nil && err == nil && folder.AnyInstance.MatchString(w) { // those of others may have another timeout
			s, err = p.saved(corpus.Hangs, w, wire.Hang, "AFL says that it hangs")
		}
		if s != nil {
			s.Keep = p.folder.OwnsInstance(w)
		}
		if s != nil || err != nil {
			return s, err
		}
	}
	return nil, nil
}

// saved is an input that an instance has saved and that has not been judged.
func (p *pending) saved(list func(root, writer string) ([]corpus.File, error), writer string, ending wire.Ending, why string) (*triage.Suspect, error) {
	files, err := list(p.folder.Dir, writer)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		if !p.seen.take(f, p.final) {
			continue
		}
		if input, err := f.Read(); err == nil && !p.judged[corpus.Name(input)] {
			s := newPending(input, ending, why)
			s.FoundIn = p.numberOf(writer, f.Path)
			return s, nil
		}
	}
	return nil, nil
}

// savedAtRun matches the number of runs in the name of a file that AFL++ has saved.
var savedAtRun = regexp.MustCompile(`,execs:(\d+)`)

// numberOf returns the number that an instance of this campaign has given the run of a file.
func (p *pending) numberOf(writer, path string) repro.RunNumber {
	m := savedAtRun.FindStringSubmatch(filepath.Base(path))
	if m == nil {
		return repro.RunNumber{}
	}
	run, err := strconv.ParseUint(m[1], 10, 64)
	for i := range p.config.Workers {
		if err == nil && writer == p.folder.InstanceName(i) {
			return p.config.runNumber(i, run)
		}
	}
	return repro.RunNumber{}
}

// seenFiles are the paths of files that AFL++ has written and that have been read.
type seenFiles map[string]bool

// take reports true once for each file, when it is complete. All are if no instance writes any more.
func (s seenFiles) take(f corpus.File, final bool) bool {
	if s[f.Path] || !final && !f.Complete() {
		return false
	}
	s[f.Path] = true
	return true
}

func newPending(input []byte, ending wire.Ending, why string) *triage.Suspect {
	return &triage.Suspect{Ending: ending, Key: why, Input: input, Died: true, Pending: true}
}

// drop notes that an input has been judged.
func (p *pending) drop(input []byte) (err error) {
	name := corpus.Name(input)
	p.judged[name] = true
	if p.file == nil {
		if p.file, err = folder.OpenLog(p.folder.JudgedFile()); err != nil {
			return err
		}
	}
	_, err = p.file.WriteString(name + "\n")
	return err
}

// addPending queues the next pending input when there is nothing else to confirm.
// When the instances of this campaign have ended, all that they have saved is
// confirmed, unless the campaign is to end.
func (s *search) addPending() error {
	s.pending.final = s.tally.alive == 0
	over := s.gone || s.err != nil || len(s.found) > 0 && !s.KeepGoing || s.tally.alive == 0 && s.AFL == nil
	if s.hasSuspects() || over {
		return nil
	}
	c, err := s.pending.next()
	if c != nil {
		c.Parsed = engines.Parse(c.Input, s.desc)
		s.queue = append(s.queue, *c)
	}
	return err
}

// fewHarmless is how many inputs are named that are not the cause of anything.
const fewHarmless = 5

// logHarmless prints the first notes about inputs that do no harm: an instance
// of AFL++ with another target may have saved thousands.
func (s *search) logHarmless(note string) {
	switch s.harmless++; {
	case s.harmless <= fewHarmless:
		s.Logf("%s", note)
	case s.harmless == fewHarmless+1:
		s.Logf("more such inputs do no harm; they are not named")
	}
}

// dropPending ends the wait of a pending input. One that does no harm goes back to
// the corpus.
func (s *search) dropPending(v triage.Suspect) error {
	if v.Failure == nil {
		if err := s.Folder.Restore(v.Input); err != nil {
			return err
		}
	}
	return s.pending.drop(v.Input)
}
