//go:build go1.27

package probe

// suspension has what [Run.Continue] restores.
var suspension struct{ active, on, counting bool }

// Suspend turns all annotations off until [Run.Continue]. Package nodes ends a node that crashes with a panic, and
// the deferred calls that then run would not run in a real crash.
func (Run) Suspend() {
	suspension.active = true
	suspension.on = on
	suspension.counting = counting
	on = false
	counting = false
}

// unjudged is set while code runs whose checks do not count.
var unjudged bool

// Judge turns the checks among the annotations off or on again, and reports whether they were on. Package nodes turns
// them off while a faulty node runs. Its other annotations are still visited.
func (Run) Judge(judges bool) (before bool) {
	before = !unjudged
	unjudged = !judges
	return before
}

// Continue ends what [Run.Suspend] has begun, if anything.
func (Run) Continue() {
	if suspension.active {
		suspension.active = false
		on = suspension.on
		counting = suspension.counting
	}
}
