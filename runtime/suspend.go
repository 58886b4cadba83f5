package ijon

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

// Continue ends what [Run.Suspend] has begun, if anything.
func (Run) Continue() {
	if suspension.active {
		suspension.active = false
		on = suspension.on
		counting = suspension.counting
	}
}
