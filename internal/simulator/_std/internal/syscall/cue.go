package kernel

import _ "unsafe"

//go:linkname simAwaitCue runtime.simAwaitCue
func simAwaitCue(deadline int64)

//go:linkname simGiveCue runtime.simGiveCue
func simGiveCue()
