package kernel

import _ "unsafe"

//go:linkname simGoKeeper runtime.simGoKeeper
func simGoKeeper(f func())

//go:linkname simAlarm runtime.simAlarm
func simAlarm(at int64, f func()) (cancel func() bool)

func init() {
	startAlarm = func(_ *Network, at instant, f func()) func() bool { return simAlarm(int64(at), f) }
}
