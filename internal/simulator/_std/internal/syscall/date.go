package kernel

import (
	abi "internal/runtime"
	"time"
	_ "unsafe"
)

//go:linkname simEpoch runtime.simEpoch
func simEpoch() int64

// dateVariable passes the start date on to a machine, in the same memory for any date.
func dateVariable() string {
	return abi.EnvDate + "=" + time.Unix(0, simEpoch()).UTC().Format("2006-01-02T15:04:05.000000000Z")
}
