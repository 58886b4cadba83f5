//go:build go1.27

package executor

import (
	"bytes"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A denial is what the simulator has said in a run about the confinement of child processes.
type denial struct {
	line    string // "" if nothing
	certain bool   // something was refused; otherwise a child has only failed
	failed  bool   // the run has
}

// denialIn returns the denial in the output of a run.
func denialIn(output []byte, failed bool) denial {
	for _, mark := range [...]string{abi.Confined, abi.MaybeConfined} {
		if line := saidIn(output, mark); line != "" {
			return denial{line, mark == abi.Confined, failed}
		}
	}
	return denial{}
}

// unsimulatedIn returns the first thing that C has asked for in vain in a run, or "".
func unsimulatedIn(output []byte) string { return saidIn(output, abi.CalledByC) }

// saidIn returns the first line of the simulator that has a mark, without its prefix, or "".
func saidIn(output []byte, mark string) string {
	before, _, ok := bytes.Cut(output, []byte(mark))
	if !ok {
		return ""
	}
	begin := bytes.LastIndex(before, []byte(crash.Prefix))
	if begin < 0 {
		return ""
	}
	line, _, _ := bytes.Cut(output[begin+len(crash.Prefix):], []byte("\n"))
	return string(line)
}

// explains reports whether d accounts for the failure of its run, given the run without faults. A
// server may tolerate a denial, and then its failures count. And after a fault a child may
// fail for reasons of its own.
func (d denial) explains(faultless denial) bool {
	return d.line != "" && faultless.failed || d.certain && !faultless.certain
}

// blameConfinement returns an error if a run has failed because its children were confined.
func (e *Executor) blameConfinement(f *run.Failure, d denial) error {
	if d.line == "" {
		return nil
	}
	if e.faultless == nil {
		j, mistake := compiled.Prepare(e.Variants, nil)
		if mistake != nil {
			return mistake
		}
		defer func(c *spec.Spec) { e.Spec = c }(e.Spec)
		e.request.Alive(nil)
		if _, _, err := e.once(j); err != nil {
			return err
		}
		found := e.denial
		e.faultless = &found
	}
	if !d.explains(*e.faultless) {
		return nil
	}
	return &crash.Error{Lack: crash.Permissions, Detail: d.line + "; then the run has failed:\n" + strings.TrimSpace(f.Text)}
}
