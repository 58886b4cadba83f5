package place

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
)

// lockers lists the methods that make an operation on a lock.
var lockers = map[string][]string{"lock": {"Lock", "RLock"}, "unlock": {"Unlock", "RUnlock"}}

// followCode follows a trigger of nodes such as "lock in kv.(*Log).Append", whose place the run has not passed. A fix
// has removed that operation if the function still runs. A lock must also be gone from its source, whose outline does
// not show channels.
func (v *Survey) followCode() clusters.Fate {
	operation, function, _ := strings.Cut(v.trigger.Name, " in ")
	n := nameOf(function)
	isLiteral := literalSuffix.MatchString(function) // the coverage of the function around it says nothing
	for _, f := range v.byBase[n.base] {
		isNamed := f.receiver == n.receiver && (f.pkg == n.pkg || strings.HasSuffix(f.pkg, "/"+n.pkg))
		if isNamed && f.ran && !isLiteral && !f.calls(lockers[operation]...) {
			return clusters.Fate{Needless: true, Removed: true}
		}
	}
	return cannotPass(nil)
}
