//go:build go1.27

package wire

import "time"

// A Stop asks a simulated cluster to hold one machine until a debugger has attached to it.
type Stop struct {
	Machine string
	At      time.Duration // since the run began
	Step    int           // if not negative, At is when this step of the scenario comes
}

// Stopped says that the machine of a Stop waits.
type Stopped struct {
	PID int
	At  time.Duration
}
