//go:build go1.27

package workload

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/cluster"
)

const (
	mostMicroOps = 4  // of a transaction
	mostWrites   = 16 // after which a key is retired
)

// An intent is a micro-operation that has no value yet.
type intent struct {
	*object
	writes bool
}

// anyQuery draws a read-only transaction.
func (t *transactor) anyQuery() []intent {
	plan := make([]intent, 1+intn(mostMicroOps))
	for i := range plan {
		plan[i].object = t.live[intn(len(t.live))]
	}
	return plan
}

// anyUpdate draws a transaction that writes at least once.
func (t *transactor) anyUpdate() []intent {
	plan := t.anyQuery()
	sure := intn(len(plan))
	for i := range plan {
		plan[i].writes = i == sure || t.NoReaders || intn(2) == 0
		// Read-modify-writes show the order of a register's versions.
		if t.Registers && i > 0 && plan[i].writes && !plan[i-1].writes && intn(2) == 0 {
			plan[i].object = plan[i-1].object
		}
	}
	return plan
}

// wear counts the writes of a transaction that may have taken effect, and retires keys that have enough.
func (t *transactor) wear(plan []intent) {
	for _, in := range plan {
		if in.writes {
			in.worn++
		}
	}
	for i, k := range t.live {
		if k.worn >= mostWrites {
			t.live[i] = t.newObject()
		}
	}
}

// noteWritable notes the keys that a transaction has tried to write. A long run retires many keys, so such a key is
// written after the faults only if its last write has failed.
func (t *transactor) noteWritable(o *op, plan []intent) {
	for _, in := range plan {
		if !in.writes {
			continue
		}
		t.writables.note(o, in.name, func(at route) *op { return t.run(at, []intent{in}) })
		if o.ok() && in.worn >= mostWrites {
			t.writables.named(in.name).retired = true
		}
	}
}

// planned returns a step whose arguments are the operations of a transaction. They name keys by their
// places among those in use, which stay the same when a scenario shrinks.
func (t *transactor) planned(name string, writes bool) step {
	type choice struct {
		place  int
		writes bool
	}
	var names []string
	choices := map[string]choice{}
	allow := func(letter string, writes bool) {
		for i := range t.live {
			name := fmt.Sprint(letter, i)
			names, choices[name] = append(names, name), choice{i, writes}
		}
	}
	if writes {
		allow("w", true)
	}
	if !t.NoReaders {
		allow("r", false)
	}
	args := []cluster.Arg{cluster.OneOf("op1", names...)}
	for len(args) < mostMicroOps {
		args = append(args, cluster.OneOf(fmt.Sprint("op", len(args)+1), append([]string{"none"}, names...)...))
	}
	return step{name: name, args: args, choose: func(request cluster.Call, _ *client) action {
		var plan []intent
		for _, arg := range args {
			if chosen, ok := choices[request.Text(arg.Name)]; ok {
				plan = append(plan, intent{t.live[chosen.place], chosen.writes})
			}
		}
		return func(at route) *op { return t.run(at, plan) }
	}}
}
