//go:build go1.27

package executor

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// usesHost is in the line that the simulator prints when it lets C code run on the host, before the reason.
const usesHost = "for C, which uses those of the host: "

// blameRealC returns an error if the output of a run says that C code was not simulated, unless it only computes
// or the user has asked for that. The machines may then have shared the host's files, which no fault reaches. So neither
// a failure nor a pass says anything about the code, and the same holds for any later run.
func blameRealC(output []byte, onlyComputes bool) error {
	_, why, found := strings.Cut(saidIn(output, usesHost), usesHost)
	if !found || onlyComputes || strings.HasPrefix(why, abi.EnvC+"=real") {
		return nil
	}
	why, _, _ = strings.Cut(why, abi.CalledByC)
	return &crash.Error{Lack: crash.SimulatedC, Detail: why}
}
