package place

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A trigger waits for a disk call, such as an fsync in save, and the run has not made that call. Either a fix has
// removed the call, and the scenario may pass, or the run has not reached it, and the scenario tests nothing. This
// file looks for signs of the second case. The list named has the callers in the trigger, innermost first.

// makers lists, for each disk call, the functions of the standard library that always make it or that may make it.
var makers = map[string]struct{ always, maybe []string }{
	"fsync":    {always: []string{"Sync", "Fsync", "Fdatasync"}},
	"rename":   {always: []string{"Rename", "Renameat"}},
	"truncate": {always: []string{"Truncate", "Ftruncate"}, maybe: []string{"Create", "OpenFile", "WriteFile"}},
	"unlink":   {always: []string{"Remove", "RemoveAll", "Unlink", "Unlinkat"}},
	"create":   {maybe: []string{"Create", "CreateTemp", "OpenFile", "WriteFile", "Mkdir", "MkdirAll", "Link", "Symlink"}},
	"write":    {maybe: []string{"Write", "WriteAt", "WriteString", "WriteFile", "Flush", "Fprint", "Fprintf", "Fprintln", "Encode", "Copy"}},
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
		if !isNumbered || len(calls) == 0 {
			continue
		}
		fromOtherSites := ordered.Filter(calls, func(c call) bool {
			return strings.Contains(c.Text, function+" call ") && !scenario.MatchCallers(caller, c.Text)
		})
		if len(fromOtherSites) == len(calls) {
			return true
		}
	}
	return false
}

// stillLeadsToCall reports whether the source may still have the system call, which the run has not made under the
// named callers. Then a condition has kept the run from it, and no fix has removed it.
func (v *Survey) stillLeadsToCall(named []name) bool {
	if len(named) == 0 { // any function may make the call, including a function whose source is unknown
		lacksSource := func(c call) bool { return v.lookUp(c.callers[0]).source == nil }
		return slices.ContainsFunc(v.calls, lacksSource) || slices.ContainsFunc(v.functions, v.mayMakeCall)
	}
	// Go outward to the first caller under which the run has not made the call. The source of that caller decides.
	for i, n := range named {
		isSeen := slices.ContainsFunc(v.calls, func(c call) bool { return c.Name == v.trigger.Name && c.isUnder(named[:i+1]...) })
		if v.lookUp(n) != nil && !isSeen {
			return v.mayLeadToCall(named, i)
		}
	}
	// Only callers that are gone remain. Their code may now be anywhere in the package.
	return slices.ContainsFunc(v.functions, func(f *function) bool { return f.pkg == named[0].pkg && v.mayMakeCall(f) })
}

// mayLeadToCall reports whether the function named[i] may still call the next function on the way to the system call,
// either directly or through a helper that has not run.
func (v *Survey) mayLeadToCall(named []name, i int) bool {
	f := v.lookUp(named[i])
	if f.source == nil {
		return true
	}
	callees := v.calleesOf(named, i)
	for _, helper := range v.unreachedCallees(f) {
		if helper.calls(callees...) {
			return true
		}
	}
	if i == 0 { // the innermost caller makes the system call itself
		return v.mayMakeCall(f)
	}
	return f.calls(callees...)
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
	if f.ran && !isNamed {
		return false
	}
	isUnderF := func(c call) bool { return c.isUnder(f.name) }
	return f.calls(m.maybe...) && !slices.ContainsFunc(v.calls, isUnderF)
}
