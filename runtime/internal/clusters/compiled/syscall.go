//go:build go1.27

package compiled

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// systemCall looks up a rare system call, or one with its callers. Only a run shows whether
// there are such callers: each machine may have another program.
func (c *Compiler) systemCall(s scenario.State) abi.Trigger {
	rare, name := slices.Index(abi.RareCalls[:], s.Name), monitor.CallersName(s.Name)
	switch {
	case s.Value == "" && rare >= 0:
		return abi.Trigger{Call: uint32(1 + rare)}
	case s.Value == "" && name != "":
		c.fail(s.Pos, "no %s is a rare system call (name a caller: syscall %[1]s in FUNCTION)", s.Name)
	case s.Value == "":
		c.fail(s.Pos, "no rare system call %q (%s)", s.Name, refusal.Choices(s.Name, "write one of", abi.RareCalls[:]))
	case name == "":
		c.fail(s.Pos, "no system call %q has callers (%s)", s.Name, refusal.Choices(s.Name, "write one of", abi.DiskCalls[:]))
	case len(s.Value) > monitor.MaxText:
		c.fail(s.Pos, "the callers have %d bytes (write at most %d: any may be left out)", len(s.Value), monitor.MaxText)
	}
	c.out.Callers = true
	return abi.Trigger{Name: monitor.Key(name), Value: monitor.Key(s.Value)}
}
