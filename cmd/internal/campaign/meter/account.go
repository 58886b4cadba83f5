package meter

import (
	"cmp"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// taskOrder is the order of the tasks in an account.
var taskOrder = []string{wire.TaskSearch, wire.TaskCompare, wire.TaskConfirm, wire.TaskExamine, wire.TaskShrink, wire.Remainder}

// Account returns that of the campaign so far.
func (m *Meter) Account() *wire.Account {
	a, tasks := new(wire.Account), map[string]time.Duration{}
	m.locked(func() {
		a.Add(&m.stated)
		maps.Copy(tasks, m.tasks)
		if own, _ := worktime.CPU(os.Getpid()); own > m.own {
			tasks[wire.Remainder] += own - m.own
		}
	})
	// The workers have stated which part of their time was for comparing. A statement may be newer than
	// the last reading of its process.
	compared := total(a.Tasks)
	tasks[wire.TaskCompare] += compared
	searched := max(tasks[wire.TaskSearch]-compared, total(a.Kinds), total(a.Phases))
	tasks[wire.TaskSearch], a.Tasks = searched, nil
	for _, name := range taskOrder {
		a.Tasks = append(a.Tasks, wire.Part{Name: name, CPU: tasks[name]})
	}
	a.CPU = total(a.Tasks)
	slices.SortStableFunc(a.Kinds, func(x, y wire.Part) int { return cmp.Compare(y.CPU, x.CPU) })
	a.Kinds, a.Phases = withRemainder(a.Kinds, searched), withRemainder(a.Phases, searched)
	slices.SortFunc(a.Calls, func(x, y wire.Operation) int {
		return cmp.Or(cmp.Compare(y.Calls, x.Calls), strings.Compare(x.Name, y.Name))
	})
	slices.SortFunc(a.Faults, func(x, y wire.FaultCount) int {
		return cmp.Or(cmp.Compare(y.Count, x.Count), cmp.Compare(y.Injected, x.Injected), strings.Compare(x.Name, y.Name))
	})
	slices.SortFunc(a.Errors, func(x, y wire.ErrorCount) int {
		return cmp.Or(cmp.Compare(y.Count, x.Count), strings.Compare(x.Cause, y.Cause))
	})
	return a
}

func total(parts []wire.Part) (sum time.Duration) {
	for _, p := range parts {
		sum += p.CPU
	}
	return sum
}

// withRemainder completes a list that is not empty, so that it adds up to a whole.
func withRemainder(parts []wire.Part, whole time.Duration) []wire.Part {
	if len(parts) == 0 {
		return nil
	}
	return append(parts, wire.Part{Name: wire.Remainder, CPU: whole - total(parts)})
}

// Confirmed adds the confirmation of a cluster's failing run to that run, which may now be among the dearest.
func (m *Meter) Confirmed(o wire.Outcome, cpu time.Duration) {
	run := wire.DearRun{Confirming: cpu, Ended: wire.FailedWith + o.Key, Name: corpus.Name(o.Input)}
	if o.Played != nil && o.Played.Cost != nil { // or its process has died before it could say
		run.Cost = *o.Played.Cost
	}
	m.locked(func() {
		m.add(wire.Statement{Account: &wire.Account{Dearest: []wire.DearRun{run}}, Dear: map[string]*wire.Outcome{run.Name: &o}})
	})
}

// add adds a statement, and forgets the runs that are no longer among the dearest. The caller has the lock.
func (m *Meter) add(s wire.Statement) {
	m.stated.Add(s.Account)
	maps.Copy(m.dear, s.Dear)
	maps.DeleteFunc(m.dear, func(name string, _ *wire.Outcome) bool {
		return !slices.ContainsFunc(m.stated.Dearest, func(run wire.DearRun) bool { return run.Name == name })
	})
}

// SaveDearest calls save with each of the dearest runs that has a scenario, and with its rank from 1. The account then
// names the file that save returns.
func (m *Meter) SaveDearest(save func(rank int, o *wire.Outcome) (file string, err error)) (err error) {
	m.locked(func() {
		for i := 0; i < len(m.stated.Dearest) && err == nil; i++ {
			run := &m.stated.Dearest[i]
			if o := m.dear[run.Name]; o != nil && o.Played != nil && o.Played.Scenario != "" {
				run.File, err = save(i+1, o)
			}
		}
	})
	return err
}
