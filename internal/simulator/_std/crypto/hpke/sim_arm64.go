package hpke

import "os"

// Only on amd64 does this package depend on golang.org/x/sys/cpu, which reads GODEBUG. That takes
// a lock, and all that a goroutine draws depends on how many it has taken. Without the same lock
// here, a seed would give another run of any program that imports net/http.
func init() { os.Getenv("GODEBUG") }
