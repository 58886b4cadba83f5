package place

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file follows a trigger that waits for a disk call with certain callers, such as an fsync in save. Lists of
// callers begin with the innermost function. The callers in the trigger are called named. A named caller is kept if
// the code still has a function of that name, and gone otherwise.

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
func (v *Survey) followCall() clusters.Fate {
	sameSyscall := ordered.Filter(v.calls, func(c call) bool { return c.Name == v.trigger.Name })
	named := namesOf(v.trigger.Value)
	matchesTrigger := func(c call) bool { return scenario.MatchCallers(v.trigger.Value, c.Text) }
	if len(named) > 0 && slices.ContainsFunc(sameSyscall, matchesTrigger) {
		return v.atEarlierVisits()
	}
	kept := ordered.Filter(named, func(n name) bool { return v.lookUp(n) != nil })
	gone := ordered.Filter(named, func(n name) bool { return v.lookUp(n) == nil })

	// First, look for the same system call under the kept callers. No match counts as a replacement unless the run
	// has reached the code that the trigger was meant for.
	replacements := ordered.Filter(sameSyscall, func(c call) bool { return c.isUnder(kept...) })
	isReached := v.allRun(named) && !v.skipsCallSite(replacements)
	deeper := ordered.Filter(sameSyscall, func(c call) bool { return v.withOuterCallers(c).isUnder(kept...) })
	if len(replacements) == 0 && len(deeper) > 0 && isReached {
		return v.atCalls(deeper, gone)
	}
	// Second, a fix may have removed the system call. Take any disk call under the kept callers.
	if len(replacements) == 0 {
		isReached = isReached && !v.stillLeadsToCall(named)
		replacements = ordered.Filter(v.calls, func(c call) bool { return c.isUnder(kept...) })
	}
	// Third, the outer callers may no longer call the innermost one. Take the calls under either half of the stack.
	isSplit := len(replacements) == 0 && len(kept) > 1
	if isSplit {
		replacements = ordered.Filter(v.calls, func(c call) bool {
			return c.isUnder(kept[1:]...) || (c.Name == v.trigger.Name && c.isUnder(kept[0]))
		})
	}

	result := v.atCalls(replacements, gone)
	keepsInnermost := len(kept) > 0 && kept[0] == named[0]
	switch {
	case len(replacements) == 0 && len(kept) > 0: // no disk call is left, so take the statements of the caller
		result = v.atSitesOf(v.lookUp(kept[0]))
	case keepsInnermost && !result.Removed:
		result = v.preferLoosened(result, replacements, kept)
	}
	if isSplit && len(replacements) > 0 {
		entries, isExact := v.entriesBefore(replacements, kept)
		result.After = entries
		isReached = isReached && (isExact || rules.Drawn(v.scenario)) // a search also names callers that do not matter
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
		next := ordered.Filter(v.functions, func(f *function) bool { return f.ran && f.calls(outermost.base) })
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
		sites := v.atSitesOf(f).Triggers
		isExact = isExact && len(sites) > 0
		for _, c := range f.source.Calls {
			for _, callee := range ordered.Filter(v.byBase[c.Name], func(g *function) bool { return g.pkg == f.pkg }) {
				sites = append(sites, v.atSitesOf(callee).Triggers...)
			}
		}
		if len(sites) > 0 {
			entries = append(entries, sites[0].State)
		}
	}
	return slices.Compact(entries), isExact
}

// atEarlierVisits returns the result for a trigger whose place is visited, but not often enough or on other machines.
func (v *Survey) atEarlierVisits() (result clusters.Fate) {
	for nth := v.trigger.Nth / 2; nth > 0; nth /= 2 {
		sooner := v.trigger
		sooner.Nth = nth
		result.Triggers = append(result.Triggers, &sooner)
	}
	return result
}

// atCalls returns a result with a trigger for each call. The calls are ranked by how much their callers resemble the
// functions that are gone. Only the best rank counts as replacements if there are too many calls to try, or if another
// step waits for a different call.
func (v *Survey) atCalls(calls []call, gone []name) clusters.Fate {
	rank := func(c call) relation { return v.resemblance(c, gone) }
	calls = slices.SortedStableFunc(slices.Values(calls), func(a, b call) int { return cmp.Compare(rank(b), rank(a)) })
	result := clusters.Fate{Removed: !slices.ContainsFunc(calls, func(c call) bool { return c.Name == v.trigger.Name })}
	triesAll := len(calls) <= fewReplacements && !v.hasOtherCall() // the replacements of several steps multiply
	for _, c := range calls {
		t := v.visited.TriggerAt(c.Record)
		t.Nth = max(t.Nth, v.trigger.Nth)
		result.Triggers = append(result.Triggers, t)
		if triesAll || rank(c) == rank(calls[0]) {
			result.Replacements++
		}
	}
	return result
}

// resemblance adds up how close each function that is gone comes to one of the callers of c.
func (v *Survey) resemblance(c call, gone []name) (sum relation) {
	for _, n := range gone {
		closest := unrelated
		for _, caller := range c.callers {
			closest = max(closest, n.relation(caller))
		}
		sum += closest
	}
	// A trigger that was never shrunk names all callers, so a stack of the same depth is likelier.
	if rules.Drawn(v.scenario) && len(c.callers) == len(namesOf(v.trigger.Value)) {
		sum++
	}
	return sum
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
func (v *Survey) preferLoosened(result clusters.Fate, replacements []call, kept []name) clusters.Fate {
	callers := v.matchingCallers(replacements)
	if len(callers) == 0 || nameOf(callers[0]) != kept[0] {
		return result
	}
	loosened := v.triggerAt(scenario.State{Kind: scenario.Syscall, Name: v.trigger.Name, Value: strings.Join(callers, scenario.CallersFrom)})
	outerStacks := map[string]bool{}
	for _, c := range replacements {
		if scenario.MatchCallers(loosened.Value, c.Text) {
			_, afterInnermost, _ := strings.Cut(c.Text, kept[0].base)
			_, outer, _ := strings.Cut(afterInnermost, scenario.CallersFrom)
			outerStacks[outer] = true
		}
	}
	if len(outerStacks) != 1 {
		return result
	}
	return clusters.Fate{Triggers: slices.Insert(result.Triggers, 0, loosened), Replacements: 1}
}

// matchingCallers returns the named callers that match one of calls. It shortens "save call 2" to "save" if only the
// short form matches.
func (v *Survey) matchingCallers(calls []call) (callers []string) {
	matches := func(caller string) bool {
		return slices.ContainsFunc(calls, func(c call) bool { return scenario.MatchCallers(caller, c.Text) })
	}
	for caller := range strings.SplitSeq(v.trigger.Value, scenario.CallersFrom) {
		function, _, _ := strings.Cut(caller, " ")
		if matches(caller) {
			callers = append(callers, caller)
		} else if matches(function) {
			callers = append(callers, function)
		}
	}
	return callers
}
