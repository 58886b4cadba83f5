//go:build go1.27

package monitor

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// callersNames has the name of a topic for each of abi.DiskCalls. Its values are the callers of that call.
var callersNames = [len(abi.DiskCalls)]string{
	"syscall fsync by caller", "syscall rename by caller", "syscall truncate by caller",
	"syscall unlink by caller", "syscall create by caller", "syscall write by caller",
}

// CallersName returns the name of the topic whose values are the callers of a system call, or "". It
// does not allocate.
func CallersName(call string) string {
	if i := slices.Index(abi.DiskCalls[:], call); i >= 0 {
		return callersNames[i]
	}
	return ""
}

// CallOf is the inverse of [CallersName].
func CallOf(name string) string {
	if i := slices.Index(callersNames[:], name); i >= 0 {
		return abi.DiskCalls[i]
	}
	return ""
}
