package repro

import (
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A setting or an argument that a scenario leaves out has the harness's first value for it. So a scenario has
// two forms, which make the same run. The complete form is stored, because it keeps its meaning when the
// harness gets another first value. The brief form is edited: leaving out a value simplifies it, and a
// setting that depends on another setting goes away with it.

// Complete writes into s every setting and argument of its run p, which may be nil.
func Complete(s *scenario.Scenario, p *wire.Played) { setChoices(s, p, true) }

// Abbreviate removes from s the settings and arguments that had their implied value in its run p.
func Abbreviate(s *scenario.Scenario, p *wire.Played) { setChoices(s, p, false) }

// ChangedSettings returns the settings of a run that do not have their first value. p may be nil.
func ChangedSettings(p *wire.Played) scenario.Choices {
	if p == nil {
		return nil
	}
	return choices(p.Settings, false)
}

func setChoices(s *scenario.Scenario, p *wire.Played, implied bool) {
	if p == nil {
		return
	}
	if len(p.Settings) > 0 {
		s.Set = choices(p.Settings, implied)
	}
	for i := range s.Steps {
		if args, isCall := p.Args[i]; isCall {
			s.Steps[i].Args = choices(args, implied)
		}
	}
}

// choices converts the choices of a run to those of a scenario. It keeps the implied ones only if implied is
// set.
func choices(all []wire.Choice, implied bool) (list scenario.Choices) {
	for _, c := range all {
		if implied || !c.Implied {
			list = append(list, scenario.Choice{Name: c.Name, Value: c.Value})
		}
	}
	return list
}
