package place

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file follows a trigger that waits for a disk call with certain callers, such as an fsync in save. Lists of
// callers begin with the innermost function. The callers in the trigger are called named. A named caller is kept if
// the code still has a function of that name, and gone otherwise.

// makers lists, for each disk call, the functions of the standard library that always make it or that may make it.
var makers = map[string]struct{ always, maybe []string }{
	"fsync":    {always: []string{"Sync", "Fsync", "Fdatasync"}},
	"rename":   {always: []string{"Rename", "Renameat"}},
	"truncate": {always: []string{"Truncate", "Ftruncate"}, maybe: []string{"Create", "OpenFile", "WriteFile"}},
	"unlink":   {always: []string{"Remove", "RemoveAll", "Unlink", "Unlinkat"}},
	"create":   {maybe: []string{"Create", "CreateTemp", "OpenFile", "WriteFile", "Mkdir", "MkdirAll", "Link", "Symlink"}},
	"write":    {maybe: []string{"Write", "WriteAt", "WriteString", "WriteFile", "Flush", "Fprint", "Fprintf", "Fprintln", "Encode", "Copy"}},
}

// A call is a disk call of the run. Among calls with the same name and callers, a survey keeps only the first.
type call struct {
	wire.Record
	callers []name
}

// isUnder reports whether all the given functions are among the callers of c.
func (c call) isUnder(callers ...name) bool {
	return !slices.ContainsFunc(callers, func(n name) bool { return !slices.ContainsFunc(c.callers, n.means) })
}

// followCall finds replacements for a trigger of the kind Syscall. It tries ever looser matches.
func (v *Survey) followCall() Result {
	sameSyscall := filter(v.calls, func(c call) bool { return c.Name == v.trigger.Name })
	named := namesOf(v.trigger.Value)
	matchesTrigger := func(c call) bool { return scenario.MatchCallers(v.trigger.Value, c.Text) }
	if len(named) > 0 && slices.ContainsFunc(sameSyscall, matchesTrigger) {
		return v.tooSeldom()
	}
	kept := filter(named, func(n name) bool { return v.lookUp(n) != nil })
	gone := filter(named, func(n name) bool { return v.lookUp(n) == nil })

	// First, look for the same system call under the kept callers. No match counts as a replacement unless the run
	// has reached the code that the trigger was meant for.
	replacements := filter(sameSyscall, func(c call) bool { return c.isUnder(kept...) })
	isReached := v.allRun(named) && !v.skipsCallSite(replacements)
	deeper := filter(sameSyscall, func(c call) bool { return v.withOuterCallers(c).isUnder(kept...) })
	if len(replacements) == 0 && len(deeper) > 0 && isReached {
		return v.atCalls(deeper, gone)
	}
	// Second, a fix may have removed the system call. Take any disk call under the kept callers.
	if len(replacements) == 0 {
		isReached = isReached && !v.stillLeadsToCall(named)
		replacements = filter(v.calls, func(c call) bool { return c.isUnder(kept...) })
	}
	// Third, the outer callers may no longer call the innermost one. Take the calls under either half of the stack.
	isSplit := len(replacements) == 0 && len(kept) > 1
	if isSplit {
		replacements = filter(v.calls, func(c call) bool {
			return c.isUnder(kept[1:]...) || (c.Name == v.trigger.Name && c.isUnder(kept[0]))
		})
	}

	result := v.atCalls(replacements, gone)
	keepsInnermost := len(kept) > 0 && kept[0] == named[0]
	switch {
	case len(replacements) == 0 && len(kept) > 0: // no disk call is left, so take the statements of the caller
		result = v.within(v.lookUp(kept[0]))
	case keepsInnermost && !result.Removed:
		result = v.preferLoosened(result, replacements, kept)
	}
	if isSplit && len(replacements) > 0 {
		entries, isExact := v.entriesBefore(replacements, kept)
		result.After = entries
		isReached = isReached && (isExact || repro.Drawn(v.scenario)) // a search also names callers that do not matter
	}
	if result.Removed || !isReached { // the call may now be made by a caller of its function
		result.Triggers = append(result.Triggers, v.atCalls(sameSyscall, named).Triggers...)
	}
	if !isReached {
		result.Replacements = 0
	}
	return result
}

// withOuterCallers extends a stack that the run has truncated, for as long as the source shows only one possible
// caller. After a function was extracted, the stack is deeper, and the record may lack a named caller.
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

// entriesBefore returns the first site of each outer caller that is no longer on the stack of any of calls. A short
// function has no site, so the site of a callee is taken. Then isExact is false, because the callee may have other
// callers too.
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

// atCalls returns a result with a trigger for each call. The calls are ranked by how much their callers resemble the
// functions that are gone. If there are too many calls to try, only the best rank counts as replacements.
func (v *Survey) atCalls(calls []call, gone []name) Result {
	depth := len(namesOf(v.trigger.Value))
	rank := func(c call) (sum relation) {
		if repro.Drawn(v.scenario) && len(c.callers) == depth { // a search names all callers
			sum++
		}
		for _, n := range gone {
			closest := slices.MaxFunc(c.callers, func(a, b name) int { return cmp.Compare(n.relation(a), n.relation(b)) })
			sum += n.relation(closest)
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

// hasOtherCall reports whether another step waits for a different system call, or for different callers.
func (v *Survey) hasOtherCall() bool {
	return slices.ContainsFunc(v.scenario.States(), func(s scenario.State) bool {
		return s.Kind == scenario.Syscall && s.String() != v.trigger.State.String()
	})
}

// fewReplacements is the largest number of candidates that are all tried, including the unlikely candidates.
const fewReplacements = 8

// preferLoosened loosens the old trigger by dropping the callers that no longer match. If only one stack leads to the
// innermost caller, the loosened trigger counts the same visits as the old trigger, and becomes the only replacement.
// Otherwise result is returned unchanged.
func (v *Survey) preferLoosened(result Result, replacements []call, kept []name) Result {
	var callers []string
	for caller := range strings.SplitSeq(v.trigger.Value, scenario.CallersFrom) {
		function, _, _ := strings.Cut(caller, " ")
		for _, form := range []string{caller, function} { // such as "save call 2", and then "save"
			if slices.ContainsFunc(replacements, func(c call) bool { return scenario.MatchCallers(form, c.Text) }) {
				callers = append(callers, form)
				break
			}
		}
	}
	loosened := v.triggerAt(scenario.State{Kind: scenario.Syscall, Name: v.trigger.Name, Value: strings.Join(callers, scenario.CallersFrom)})
	outerStacks := map[string]bool{}
	for _, c := range replacements {
		if len(callers) > 0 && scenario.MatchCallers(loosened.Value, c.Text) {
			_, outer, _ := strings.Cut(c.Text, kept[0].base)
			_, outer, _ = strings.Cut(outer, scenario.CallersFrom)
			outerStacks[outer] = true
		}
	}
	if len(outerStacks) != 1 || nameOf(callers[0]) != kept[0] {
		return result
	}
	return Result{Triggers: slices.Insert(result.Triggers, 0, loosened), Replacements: 1}
}

// calleesOf returns the names of the functions through which named[i] may reach the system call.
func (v *Survey) calleesOf(named []name, i int) []string {
	if i == 0 {
		return slices.Concat(makers[v.trigger.Name].always, makers[v.trigger.Name].maybe)
	}
	callees := []string{named[i-1].base}
	for _, c := range v.calls { // the trigger may have left out callers between the two
		at := slices.IndexFunc(c.callers, named[i-1].means)
		if at >= 0 && c.Name == v.trigger.Name && c.isUnder(named[:i]...) {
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
		f := v.lookUp(n)
		if f != nil && !f.ran {
			return false
		}
		if f == nil && v.mayBeUnreached(n, v.calleesOf(named, i)) {
			return false
		}
	}
	return true
}

// mayBeUnreached reports whether the function gone may have been renamed to a function that has not run. A candidate
// has to call one of callees, as the old function did, and to be among the closest relatives of the old name.
func (v *Survey) mayBeUnreached(gone name, callees []string) bool {
	nearest := unrelated
	for _, f := range v.functions {
		r := gone.relation(f.name)
		sharesOnlyName := r == sameName && !f.calls(callees...)
		if f.source != nil && !sharesOnlyName {
			nearest = max(nearest, r)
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

// mayMakeCall reports whether the source of f has a call that may be the missing system call.
func (v *Survey) mayMakeCall(f *function) bool {
	m := makers[v.trigger.Name]
	if f.calls(m.always...) {
		return true
	}
	// A call such as os.Create makes different system calls in different circumstances. It does not count if f has
	// made other disk calls, or if f has run and the trigger does not name it.
	isNamed := slices.ContainsFunc(namesOf(v.trigger.Value), func(n name) bool { return n.means(f.name) })
	if !f.calls(m.maybe...) || (f.ran && !isNamed) {
		return false
	}
	return !slices.ContainsFunc(v.calls, func(c call) bool { return c.isUnder(f.name) })
}
