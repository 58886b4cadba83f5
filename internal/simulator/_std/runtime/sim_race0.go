//go:build !race

package runtime

import _ "unsafe"

// Without the race detector there is nothing to hide from; see sim_race.go.

//go:linkname simHide
func simHide() {}

//go:linkname simShow
func simShow() {}

func simHideNew(*g, bool) {}
func simHideSystem()      {}
func simShowSystem()      {}
func simRecordRaces()     {}

func simRaceStart(*g, *g, uintptr) {}
func simRaceFires(*timers)         {}
