//go:build go1.27

package executor

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// choicesOf returns all settings of a job, and all arguments of each step that calls an operation.
func choicesOf(j *compiled.Job) (settings []wire.Choice, args map[int][]wire.Choice) {
	c := j.Cluster
	for i, step := range j.Scenario.Steps {
		if step.Verb != scenario.Do {
			continue
		}
		if args == nil {
			args = map[int][]wire.Choice{}
		}
		o := &c.Operations[c.OperationIndex(step.Name)]
		args[i] = markImplied(o.Complete(step.Args), o.Brief(step.Args))
	}
	return markImplied(c.Scope().Chosen(), c.BriefSettings(j.Scenario.Set)), args
}

// markImplied returns all choices, and says which of them their brief form leaves out.
func markImplied(all, brief scenario.Choices) (marked []wire.Choice) {
	for _, c := range all {
		_, written := brief.Lookup(c.Name)
		marked = append(marked, wire.Choice{Name: c.Name, Value: c.Value, Implied: !written})
	}
	return marked
}
