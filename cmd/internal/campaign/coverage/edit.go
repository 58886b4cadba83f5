package coverage

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file decides which results of earlier campaigns still hold after the user has edited a cluster's source.
// The results are the coverage of edges, and the [progress.Sweep]: the lists of cases that a search tries once each.
// A row of such a list has the cases of one subject, such as the faults at one place in the code.

// withAnnotations returns a fingerprint that also covers what only the binary knows: its states, and the checks among
// its annotations.
func withAnnotations(p fingerprint.Program, d *wire.Description, functions outline.Program) *fingerprint.Program {
	p.States = map[string]fingerprint.State{}
	addState := func(name, expr, pos string) {
		// Several packages may have a state of this name, so the hash includes the earlier hash.
		state := fingerprint.State{Sum: fingerprint.Sum(p.States[name].Sum, expr)}
		if f := functions.At(pos); f != nil {
			state.Function = f.Name
		}
		p.States[name] = state
	}
	for _, a := range d.Annotations {
		addState(a.StateName(), a.Expr, a.Pos)
		if a.Verb == probe.VerbEventually {
			addState(a.AntecedentName(), a.Expr, a.Pos)
		}
	}
	checks := []string{p.Harness}
	for _, item := range d.Items {
		if item.Group != "" {
			addState(item.Title(), item.Expr, item.Pos)
		}
		if probe.HasNever(item.Bins) {
			checks = append(checks, fmt.Sprintln(item.Kind, item.Name, item.Expr))
		}
	}
	p.Harness = fingerprint.Sum(checks...)
	return &p
}

// A sourceEdit is the difference between the code of the previous campaign and the code of this campaign.
type sourceEdit struct {
	before, after *fingerprint.Program
	sites         map[string][]string // the sites of each function after the edit; empty for a bundle, which has no source

	functions       []string // the functions that are new or have changed, as PACKAGE.NAME
	affectsRuns     bool     // the edit has changed code that earlier runs may have used
	beyondFunctions bool     // the edit has changed more than functions, so other arguments and timers may exist
}

// newSourceEdit compares two fingerprints. The edges are the coverage before the edit.
func newSourceEdit(before, after *fingerprint.Program, edges []*cover.Edge, functions outline.Program) *sourceEdit {
	e := &sourceEdit{before: before, after: after, sites: map[string][]string{}}
	for _, f := range functions {
		e.sites[f.Name] = append(e.sites[f.Name], f.Sites...)
	}
	hits := map[string]uint64{}
	for _, edge := range edges {
		hits[edge.Package+"."+declarationOf(edge)] += edge.Hits
	}
	for importPath, p := range before.Packages {
		now := after.Packages[importPath]
		if p.Version != now.Version || p.Rest != now.Rest {
			e.beyondFunctions = true
			e.affectsRuns = true
		}
		for name := range p.Functions {
			n, hasCounters := hits[importPath+"."+name]
			mayHaveRun := n > 0 || !hasCounters
			if mayHaveRun && e.changesFunction(importPath, name) {
				e.affectsRuns = true
			}
		}
	}
	for importPath, p := range after.Packages {
		for name := range p.Functions {
			if e.changesFunction(importPath, name) {
				e.functions = append(e.functions, path.Base(importPath)+"."+name)
			}
		}
	}
	return e
}

// declarationOf returns the declared function around an edge. It cuts off the ".func" that marks a function literal.
func declarationOf(edge *cover.Edge) string {
	name, _, _ := strings.Cut(edge.Func+".", ".func.")
	return strings.TrimSuffix(name, ".")
}

func (e *sourceEdit) changesFunction(importPath, function string) bool {
	return e.before.Packages[importPath].Function(function).Sum != e.after.Packages[importPath].Function(function).Sum
}

// A fate is what happens to a row of the sweep after an edit. If a row has several fates, the greatest applies.
type fate int

const (
	rowKept     fate = iota
	rowReopened      // its cases have to be tried again
	rowDropped       // it may no longer exist; if a run comes across it, its cases are open
)

// apply removes from a profile what the edit has outdated. It returns the names of the rows that it has reopened.
func (e *sourceEdit) apply(p *cover.Profile) (reopened []string) {
	for _, edge := range p.Edges {
		if e.changesFunction(edge.Package, declarationOf(edge)) {
			edge.Hits = 0
		}
	}
	for i, cross := range p.Crosses {
		if !progress.IsSweepList(cross) {
			continue
		}
		var rows []wire.CrossRow
		for _, row := range cross.Rows {
			name, result := e.follow(cross.Name, row)
			if result == rowDropped {
				continue
			}
			if result == rowReopened {
				reopened = append(reopened, name)
				for k, b := range row.Bins { // reset the counts
					row.Bins[k] = wire.CrossBin{Column: b.Column}
				}
			}
			rows = append(rows, wire.CrossRow{Name: name, Bins: row.Bins})
		}
		p.Crosses[i].Rows = rows
	}
	return reopened
}

// follow returns the name and the fate of a row after the edit. The name changes if it has a line that has moved.
func (e *sourceEdit) follow(list string, row wire.CrossRow) (string, fate) {
	mayBeReachable := func(b wire.CrossBin) bool { return b.Tries > 0 || !b.GivenUp }
	wasUnreachable := !slices.ContainsFunc(row.Bins, mayBeReachable)
	if wasUnreachable && e.affectsRuns { // the edit may have made it reachable
		return "", rowDropped
	}
	// The rows of "changes" name operations of clients, and the rows of "timers" name timers. Other rows name code.
	namesCode := list != "changes" && list != "timers"
	if namesCode {
		return e.followTrigger(row)
	}
	hasEditedOperation := list == "changes" && e.affectsRuns && e.changesOperation(row.Name)
	if e.beyondFunctions || hasEditedOperation {
		return "", rowDropped
	}
	return row.Name, rowKept
}

// followTrigger is follow for a row whose name is the trigger of a step, and so refers to a place in the code.
func (e *sourceEdit) followTrigger(row wire.CrossRow) (string, fate) {
	// The parser takes only whole scenarios, so give the trigger an arbitrary action.
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nwhen " + row.Name + ": kill it"))
	if err != nil { // no step could wait for it
		return "", rowDropped
	}
	trigger := s.Steps[0].When
	switch {
	case trigger.Kind == scenario.Func:
		return row.Name, e.siteFate(trigger.State)
	case trigger.Kind == scenario.Annotation:
		return row.Name, e.stateFate(trigger.Name)
	case trigger.Value == "": // a system call, whatever its callers
		return row.Name, e.unknownFunctionFate()
	}
	return e.followSystemCall(trigger)
}

// followSystemCall is follow for a system call with a chain of callers. An edit of any caller affects the row.
func (e *sourceEdit) followSystemCall(trigger *scenario.Trigger) (string, fate) {
	callers := strings.Split(trigger.Value, scenario.CallersFrom)
	worst := rowKept
	for i := range callers {
		caller, result := e.followCaller(callers[i])
		callers[i] = caller
		worst = max(worst, result)
	}
	trigger.Value = strings.Join(callers, scenario.CallersFrom)
	return trigger.String(), worst
}

// changesOperation guesses whether the edit affects the operation in a row of the list "changes". The coverage does not
// record which functions an operation reaches, so it goes by their names: an edit of handlePut affects Put.
func (e *sourceEdit) changesOperation(rowName string) bool {
	operation, _, _ := strings.Cut(strings.ToLower(rowName), " ")
	method := operation[strings.LastIndexByte(operation, '.')+1:]
	return slices.ContainsFunc(e.functions, func(name string) bool { return strings.HasSuffix(strings.ToLower(name), method) })
}

// unknownFunctionFate returns the fate of a row whose function is not known.
func (e *sourceEdit) unknownFunctionFate() fate {
	if e.affectsRuns {
		return rowReopened
	}
	return rowKept
}

// siteFate returns the fate of a row for a site, which is the entry of a function or the point after a statement.
// The row is dropped if the edit has removed that statement.
func (e *sourceEdit) siteFate(site scenario.State) fate {
	result := e.functionFate(e.lookUp(site.Name))
	if result == rowReopened && !slices.Contains(e.sites[site.Name], site.Value) {
		return rowDropped
	}
	return result
}

// stateFate returns the fate of a row for an annotation.
func (e *sourceEdit) stateFate(name string) fate {
	before := e.before.States[name]
	after := e.after.States[name]
	switch {
	case before.Sum != after.Sum: // it is gone, or has another expression
		return rowDropped
	case before.Function != after.Function: // it has moved
		return rowReopened
	}
	return e.functionFate(e.lookUp(after.Function))
}

// followCaller is follow for one caller of a system call, such as "kv.put line +7".
func (e *sourceEdit) followCaller(caller string) (string, fate) {
	name, _, _ := strings.Cut(caller, " ")
	f := e.lookUp(name)
	before := f.before.Calls
	after := f.after.Calls
	if f.isLiteral {
		before = f.before.LiteralCalls
		after = f.after.LiteralCalls
	}
	if len(after) < len(before) { // the call may be among the deleted calls
		return "", rowDropped
	}
	const linePrefix = " line +"
	_, digits, _ := strings.Cut(caller, linePrefix)
	if line, err := strconv.Atoi(digits); err == nil {
		moved, certain := fingerprint.MovedLine(line, before, after)
		if !certain {
			return "", rowDropped
		}
		caller = name + linePrefix + strconv.Itoa(moved)
	}
	return caller, e.functionFate(f)
}

// A functionEdit is a declared function before and after the edit.
type functionEdit struct {
	before, after fingerprint.Function
	isLiteral     bool // it was looked up by the name of a literal in it
}

// mayBeSpurious reports whether f is unchanged and has no calls. That holds for the zero value, and for any name in an
// unchanged downloaded package, whose fingerprint does not list its functions.
func (f functionEdit) mayBeSpurious() bool {
	return f.before.Sum == f.after.Sum && f.before.Calls == nil
}

func (e *sourceEdit) functionFate(f functionEdit) fate {
	switch {
	case f.before.Sum == "": // lookUp has not found it
		return e.unknownFunctionFate()
	case f.after.Sum == "": // it has been deleted
		return rowDropped
	case f.after.Sum != f.before.Sum:
		return rowReopened
	}
	return rowKept
}

// wrappers renames the functions that the compiler makes for go, defer and range statements, as if they were literals.
var wrappers = strings.NewReplacer(".gowrap", ".func", ".deferwrap", ".func", "-range", ".func")

// lookUp returns the function that a trigger names, or the zero value. The name of a system call's caller has only the
// end of its import path. If that fits several functions, a changed function is preferred.
func (e *sourceEdit) lookUp(name string) (found functionEdit) {
	name = wrappers.Replace(name)
	end, function, ok := annot.SplitFunc(name)
	if !ok {
		return found
	}
	for importPath, p := range e.before.Packages {
		fits := importPath == end || p.Name == end || strings.HasSuffix(importPath, "/"+end)
		if !fits || p.Function(function).Sum == "" {
			continue
		}
		if found.mayBeSpurious() || e.changesFunction(importPath, function) {
			found.before = p.Function(function)
			found.after = e.after.Packages[importPath].Function(function)
		}
	}
	found.isLiteral = strings.Contains(name, ".func")
	return found
}
