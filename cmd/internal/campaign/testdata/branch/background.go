package branch

import (
	"os"
	"time"
)

// tick runs for ever, like a goroutine that an init function has started. It does so only in the
// process that makes the runs, where time is real.
func tick() {
	for n := 0; os.Getenv("IJONGO_SEED") == ""; n++ {
		//ijon:max n
		time.Sleep(time.Millisecond)
	}
}
