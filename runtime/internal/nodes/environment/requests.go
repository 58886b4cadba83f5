//go:build go1.27

package environment

import "github.com/ijongo/ijongo/runtime/internal/nodes/course"

// A Request is one call of an operation.
type Request struct {
	ID uint64 // counts from 1

	spec    *Spec
	verdict *Verdict
	op      int
	args    int
}

// Arg returns an argument and the index of its value. It reports whether the operation has that argument.
func (r Request) Arg(name string) (arg course.Arg, value int, ok bool) {
	op := r.spec.Ops[r.op]
	for i, a := range op.Args {
		if a.Name == name {
			return a, op.Value(r.args, i), true
		}
	}
	r.Refuse("the operation %s has no argument %q (declare it in the call of c.Op)", op.Name, name)
	return course.Arg{}, 0, false
}

// Refuse ends the run with a mistake of the harness.
func (r Request) Refuse(format string, args ...any) { r.verdict.Refuse(Mistakef(format, args...)) }

func (m *machine) serve(r Request) {
	w := m.w
	before := w.Ledger.activity()
	m.run(task{kind: serving, request: r})
	w.Ledger.noteServed(r.ID, w.Ledger.activity() > before, len(m.delays) > 0)
}
