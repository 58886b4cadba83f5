//go:build go1.27

package check

import "github.com/ijongo/ijongo/runtime/internal/common/sharing"

// Declared has the checks that a harness has asked for. Package nodes documents them.
type Declared struct {
	Demands          // of c.Progress and c.Answers together
	First   *Demands // a part of those that the recovery checks alone before it checks all, or nil

	Durable bool
	State   func(node any) string // on which the members have to converge, or nil
	Always  []Condition
	Finally []Condition

	Silences []Silence
	Accepts  []Acceptance

	Returning    []int // the operations whose calls have to return
	Returns      bool  // so does Start
	InOrder      bool
	OnlyProposed bool
	Unproposed   []any // the values that may be decided although nobody has proposed them
	Quiet        Quiet
	Stop         func(node any) // or nil
}

// Demands are the checks for which the recovery makes requests.
type Demands struct {
	Progress bool
	Repeated []int // the operations that the recovery calls
	Answered []int // the repeated operations that need an answer
}

// A Condition is a check of the user on the nodes that are up.
type Condition struct {
	Name  string
	Holds func(nodes []any) error
}

// on evaluates the condition. Meanwhile package sharing knows that no single node is running.
func (c Condition) on(up []any) error {
	sharing.SetChecking(true)
	defer sharing.SetChecking(false)
	return c.Holds(up)
}

// AppendNames appends the names of the declared checks.
func (d *Declared) AppendNames(names []string) []string {
	return d.appendNames(d.appendNames(names, inRecovery), ongoing)
}

// AppendRecoveryNames appends the names of the declared checks that the recovery makes.
func (d *Declared) AppendRecoveryNames(names []string) []string {
	return d.appendNames(names, inRecovery)
}

// AppendStandingNames appends the names of the checks that need no declaration, and that a correct node may never
// come to.
func AppendStandingNames(names []string) []string { return new(Declared).appendNames(names, standing) }

func (d *Declared) appendNames(names []string, l listing) []string {
	for i := range table {
		switch row := &table[i]; {
		case row.listed != l || !row.appliesTo(d):
		case row.conditions != nil:
			for _, c := range row.conditions(d) {
				names = append(names, c.Name)
			}
		default:
			names = append(names, row.name)
		}
	}
	return names
}
