package place

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// makers has the functions of the standard library that always make a disk call, and those that may.
var makers = map[string]struct{ always, maybe []string }{
	"fsync":    {always: []string{"Sync", "Fsync", "Fdatasync"}},
	"rename":   {always: []string{"Rename", "Renameat"}},
	"truncate": {always: []string{"Truncate", "Ftruncate"}, maybe: []string{"Create", "OpenFile", "WriteFile"}},
	"unlink":   {always: []string{"Remove", "RemoveAll", "Unlink", "Unlinkat"}},
	"create":   {maybe: []string{"Create", "CreateTemp", "OpenFile", "WriteFile", "Mkdir", "MkdirAll", "Link", "Symlink"}},
	"write":    {maybe: []string{"Write", "WriteAt", "WriteString", "WriteFile", "Flush", "Fprint", "Fprintf", "Fprintln", "Encode", "Copy"}},
}

// A call is the first disk call with some callers.
type call struct {
	wire.Record
	callers []name
}

// isUnder reports whether the call has all of some callers.
func (c call) isUnder(callers ...name) bool {
	return !slices.ContainsFunc(callers, func(n name) bool { return !slices.ContainsFunc(c.callers, n.means) })
}

// followCall follows a trigger of the kind Syscall.
func (v *Survey) followCall() Result {
	alike := filter(v.calls, func(c call) bool { return c.Name == v.trigger.Name })
	named := namesOf(v.trigger.Value)
	if len(named) > 0 && slices.ContainsFunc(alike, func(c call) bool { return scenario.MatchCallers(v.trigger.Value, c.Text) }) {
		return v.tooSeldom()
	}
	kept := filter(named, func(n name) bool { return v.lookUp(n) != nil })
	gone := filter(named, func(n name) bool { return v.lookUp(n) == nil })
	replacements := filter(alike, func(c call) bool { return c.isUnder(kept...) })
	isReached := v.allRun(named) && !v.skipsCallSite(replacements)
	deeper := filter(alike, func(c call) bool { return v.withOuterCallers(c).isUnder(kept...) })
	if len(replacements) == 0 && len(deeper) > 0 && isReached {
		return v.atCalls(deeper, gone)
	}
	if len(replacements) == 0 {
		isReached = isReached && !v.stillLeadsToCall(named)
		replacements = filter(v.calls, func(c call) bool { return c.isUnder(kept...) })
	}
	isSplit := len(replacements) == 0 && len(kept) > 1 // one function no longer calls the other
	if isSplit {
		replacements = filter(v.calls, func(c call) bool { return c.isUnder(kept[1:]...) || c.Name == v.trigger.Name && c.isUnder(kept[0]) })
	}
	result := v.atCalls(replacements, gone)
	switch {
	case len(replacements) == 0 && len(kept) > 0:
		result = v.within(v.lookUp(kept[0]))
	case !result.Removed && len(kept) > 0 && kept[0] == named[0]:
		result = v.preferLoosened(result, replacements, kept)
	}
	if isSplit && len(replacements) > 0 {
		entries, isExact := v.entriesBefore(replacements, kept)
		result.After = entries
		isReached = isReached && (isExact || repro.Drawn(v.scenario)) // a search also names callers that do not matter
	}
	if result.Removed || !isReached { // the call may now be made by a caller of its function
		result.Triggers = append(result.Triggers, v.atCalls(alike, named).Triggers...)
	}
	if !isReached {
		result.Replacements = 0
	}
	return result
}

// withOuterCallers adds the callers that a run has left out, as long as only one function can be the next. An
// extracted function may have pushed the caller that a trigger names out of the record.
func (v *Survey) withOuterCallers(c call) call {
	const (
		nearlyFull = 100 // bytes; a record has the callers that fit into 160
		mostAdded  = 5
	)
	if len(c.Text) < nearlyFull {
		return c
	}
	for range mostAdded {
		outermost := c.callers[len(c.callers)-1]
		next := filter(v.functions, func(f *function) bool { return f.ran && f.calls(outermost.base) })
		if len(next) != 1 {
			break
		}
		c.callers = append(slices.Clip(c.callers), next[0].name)
	}
	return c
}

// entriesBefore returns a site for each of the outer callers that none of some calls has any more. A short function
// has no site, so that of a callee is taken. Then the sites are not exact, because others may call it too.
func (v *Survey) entriesBefore(calls []call, callers []name) (entries []scenario.State, isExact bool) {
	isExact = true
	for _, n := range slices.Backward(callers) {
		f := v.lookUp(n)
		if f.source == nil || slices.ContainsFunc(calls, func(c call) bool { return c.isUnder(n) }) {
			break
		}
		sites := v.within(f).Triggers
		isExact = isExact && len(sites) > 0
		for _, c := range f.source.Calls {
			for _, callee := range filter(v.byBase[c.Name], func(g *function) bool { return g.pkg == f.pkg }) {
				sites = append(sites, v.within(callee).Triggers...)
			}
		}
		if len(sites) > 0 {
			entries = append(entries, sites[0].State)
		}
	}
	return slices.Compact(entries), isExact
}

// tooSeldom returns the result for a trigger whose place is visited, but not often enough or on other machines.
func (v *Survey) tooSeldom() (result Result) {
	for nth := v.trigger.Nth / 2; nth > 0; nth /= 2 {
		sooner := v.trigger
		sooner.Nth = nth
		result.Triggers = append(result.Triggers, &sooner)
	}
	return result
}

// atCalls returns the result in which some calls are the replacements. Those come first whose callers are most like the
// functions that are gone. If there are many, the least related do not count as replacements.
func (v *Survey) atCalls(calls []call, gone []name) Result {
	depth := len(namesOf(v.trigger.Value))
	rank := func(c call) (sum relation) {
		if repro.Drawn(v.scenario) && len(c.callers) == depth { // a search names all callers
			sum++
		}
		for _, n := range gone {
			sum += n.relation(slices.MaxFunc(c.callers, func(a, b name) int { return cmp.Compare(n.relation(a), n.relation(b)) }))
		}
		return sum
	}
	calls = slices.SortedStableFunc(slices.Values(calls), func(a, b call) int { return cmp.Compare(rank(b), rank(a)) })
	result := Result{Removed: !slices.ContainsFunc(calls, func(c call) bool { return c.Name == v.trigger.Name })}
	triesAll := len(calls) <= fewReplacements && !v.hasOtherCall() // the replacements of several steps multiply
	for _, c := range calls {
		t := v.cue.TriggerAt(c.Record)
		t.Nth = max(t.Nth, v.trigger.Nth)
		result.Triggers = append(result.Triggers, t)
		if triesAll || rank(c) == rank(calls[0]) {
			result.Replacements++
		}
	}
	return result
}

// hasOtherCall reports whether some step waits for another system call than this one does.
func (v *Survey) hasOtherCall() bool {
	return slices.ContainsFunc(v.scenario.States(), func(s scenario.State) bool {
		return s.Kind == scenario.Syscall && s.String() != v.trigger.State.String()
	})
}

// fewReplacements is how many places can all be tried, however unlikely some are.
const fewReplacements = 8

// preferLoosened puts the trigger first that has only the callers which remain. It counts visits as the old one did.
// It is the only replacement if those callers are always called in the same way.
func (v *Survey) preferLoosened(result Result, replacements []call, kept []name) Result {
	var callers []string
	for caller := range strings.SplitSeq(v.trigger.Value, scenario.CallersFrom) {
		function, _, _ := strings.Cut(caller, " ")
		for _, form := range []string{caller, function} {
			if slices.ContainsFunc(replacements, func(c call) bool { return scenario.MatchCallers(form, c.Text) }) {
				callers = append(callers, form)
				break
			}
		}
	}
	loosened := v.triggerAt(scenario.State{Kind: scenario.Syscall, Name: v.trigger.Name, Value: strings.Join(callers, scenario.CallersFrom)})
	ways := map[string]bool{}
	for _, c := range replacements {
		if len(callers) > 0 && scenario.MatchCallers(loosened.Value, c.Text) {
			_, outer, _ := strings.Cut(c.Text, kept[0].base)
			_, outer, _ = strings.Cut(outer, scenario.CallersFrom)
			ways[outer] = true
		}
	}
	if len(ways) != 1 || nameOf(callers[0]) != kept[0] {
		return result
	}
	return Result{Triggers: slices.Insert(result.Triggers, 0, loosened), Replacements: 1}
}

// calleesOf returns the names by which the ith of some callers may lead to the system call.
func (v *Survey) calleesOf(named []name, i int) []string {
	if i == 0 {
		return slices.Concat(makers[v.trigger.Name].always, makers[v.trigger.Name].maybe)
	}
	callees := []string{named[i-1].base}
	for _, c := range v.calls { // the trigger may have left out callers between the two
		if at := slices.IndexFunc(c.callers, named[i-1].means); at >= 0 && c.Name == v.trigger.Name && c.isUnder(named[:i]...) {
			for _, n := range c.callers[at+1:] {
				callees = append(callees, n.base)
			}
		}
	}
	return callees
}

// allRun reports whether each of the named callers has run, under its own name or, if that is gone, under another.
func (v *Survey) allRun(named []name) bool {
	for i, n := range named {
		if f := v.lookUp(n); f != nil && !f.ran || f == nil && v.mayBeUnreached(n, v.calleesOf(named, i)) {
			return false
		}
	}
	return true
}

// mayBeUnreached reports whether a function that seems gone may be one that has not run. It has called one of callees.
func (v *Survey) mayBeUnreached(gone name, callees []string) bool {
	nearest := unrelated
	for _, f := range v.functions {
		if k := gone.relation(f.name); f.source != nil && (k < sameName || f.calls(callees...)) {
			nearest = max(nearest, k)
		}
	}
	if nearest == unrelated { // the outline lacks its package, so only a stack can show that it has moved
		return !slices.ContainsFunc(v.functions, func(f *function) bool { return f.ran && f.base == gone.base && f.receiver == gone.receiver })
	}
	return slices.ContainsFunc(v.functions, func(f *function) bool {
		return !f.ran && gone.relation(f.name) >= nearest && f.calls(callees...)
	})
}

// skipsCallSite reports whether the trigger has a caller such as "save call 2", whose function still has several
// such calls, and the run has made only the others.
func (v *Survey) skipsCallSite(calls []call) bool {
	for caller := range strings.SplitSeq(v.trigger.Value, scenario.CallersFrom) {
		function, _, isNumbered := strings.Cut(caller, " call ")
		mayBeIt := func(c call) bool {
			return scenario.MatchCallers(caller, c.Text) || !strings.Contains(c.Text, function+" call ")
		}
		if isNumbered && len(calls) > 0 && !slices.ContainsFunc(calls, mayBeIt) {
			return true
		}
	}
	return false
}

// stillLeadsToCall reports whether the source may still have the system call, which the run has not made under the
// named callers. Then a condition has kept the run from it, and no fix has removed it.
func (v *Survey) stillLeadsToCall(named []name) bool {
	if len(named) == 0 {
		isUnknown := func(c call) bool { return v.lookUp(c.callers[0]).source == nil }
		return slices.ContainsFunc(v.calls, isUnknown) || slices.ContainsFunc(v.functions, func(f *function) bool { return v.mayMakeCall(f) })
	}
	for i, n := range named {
		f := v.lookUp(n)
		if f == nil {
			continue
		}
		callees := v.calleesOf(named, i)
		leadsOn := f.calls(callees...)
		if i == 0 {
			leadsOn = v.mayMakeCall(f)
		}
		isSeen := slices.ContainsFunc(v.calls, func(c call) bool { return c.Name == v.trigger.Name && c.isUnder(named[:i+1]...) })
		isDelegated := slices.ContainsFunc(v.unreachedCallees(f), func(g *function) bool { return g.calls(callees...) })
		if !isSeen { // this is where the chain of callers breaks
			return f.source == nil || leadsOn || isDelegated
		}
	}
	return slices.ContainsFunc(v.functions, func(f *function) bool { return f.pkg == named[0].pkg && v.mayMakeCall(f) })
}

// mayMakeCall reports whether the source of f has a call that may be the missing system call. A call such as
// os.Create does not count if it has made other system calls, or if f has run and the trigger does not name it.
func (v *Survey) mayMakeCall(f *function) bool {
	m := makers[v.trigger.Name]
	isNamed := slices.ContainsFunc(namesOf(v.trigger.Value), func(n name) bool { return n.means(f.name) })
	return f.calls(m.always...) || f.calls(m.maybe...) && (isNamed || !f.ran) && !slices.ContainsFunc(v.calls, func(c call) bool { return c.isUnder(f.name) })
}
