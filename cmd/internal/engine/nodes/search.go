package nodes

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Plan draws steps, unless the user has asked for a search of bytes.
func (Engine) Plan(o engine.Options) (engine.Plan, error) {
	if err := checkOptions(o); err != nil {
		return engine.Plan{}, err
	}
	if o.UsesAFL {
		return o.Mutating(), nil
	}
	if !o.AsBytes {
		p := o.Drawing()
		p.RunsCorpus = true
		return p, nil
	}
	p := o.Mutating()
	if len(p.Feedback) == 0 {
		p.Feedback = []string{wire.NoFeedback}
	}
	return p, nil
}

func checkOptions(o engine.Options) error {
	switch {
	case o.AsBytes && o.Steer == wire.SteerCheck:
		return errors.New("-x feedback searches nodes as bytes, and -x steer=check draws their steps (leave out one of them)")
	case o.AsBytes && o.Without != "":
		return errors.New("-x feedback searches nodes as bytes, and -x without names a part of their default search (leave out one of them)")
	}
	for name := range strings.SplitSeq(o.Without, ",") {
		if name != "" && !slices.Contains(wire.NodesMechanisms, name) {
			return fmt.Errorf("-x without: the search of nodes has no mechanism %q (write some of %s)", name, strings.Join(wire.NodesMechanisms, ", "))
		}
	}
	return nil
}

func (Engine) SteeringNote(s *wire.Steering, _ string) string {
	switch {
	case s.IgnoresStates():
	case s.States == 0 && len(s.Topics) == 0:
		return "the library has no states to inject faults at, so all steps came at random moments (name some in //ijon: comments)"
	case s.Strikes == 0:
		return fmt.Sprintf("the search has injected nothing at a state in %s, so all steps came at random moments", plural.Of(s.Runs, "run"))
	}
	return ""
}
