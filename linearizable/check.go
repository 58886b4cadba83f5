package linearizable

import "github.com/anishathalye/porcupine"

// An Operation takes effect at an instant from Call to Return, both included. Apply returns
// the state after it, and whether its result is possible in the state before, which it must
// not modify. States are compared with ==.
//
// An operation with an unknown outcome has the Return math.MaxInt64, and is possible in
// any state.
//
// It is an alias, identical to workload.Operation.
type Operation = struct {
	Call, Return int64
	Apply        func(state interface{}) (next interface{}, ok bool)
}

// Check reports whether a history is linearizable from an initial state. It calls Apply at
// most steps times. If that is not enough, both results are false.
func Check(initial interface{}, history []Operation, steps int) (ok, decided bool) {
	ops := make([]porcupine.Operation, len(history))
	for i := range history {
		o := &history[i]
		ops[i] = porcupine.Operation{Input: o, Call: o.Call, Return: o.Return}
	}
	exhausted := false
	ok = porcupine.CheckOperations(porcupine.Model{
		Init: func() interface{} { return initial },
		Step: func(state, input, _ interface{}) (bool, interface{}) {
			if steps <= 0 { // with no step possible, the search backtracks to its start
				exhausted = true
				return false, state
			}
			steps--
			next, ok := input.(*Operation).Apply(state)
			return ok, next
		},
	}, ops)
	return ok, !exhausted
}
