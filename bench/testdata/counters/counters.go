// Package counters is a server without a bug whose annotations keep a steered search busy: one
// record has no end, one takes a chain of crashes, and one retires for each machine.
package counters

import (
	"os"
	"time"
)

// Serve counts its starts, and how many in a row have ended within a short window.
func Serve(name string) {
	starts, row := load("starts")+1, load("row")
	store("starts", starts)
	store("row", 0)
	//ijon:max starts
	//ijon:max early = starts ; by name ; until starts >= 12
	time.Sleep(60 * time.Millisecond)
	store("row", row+1)
	//ijon:max row
	time.Sleep(time.Millisecond)
	store("row", 0)
	time.Sleep(time.Hour)
}

// load returns a counter, which is the size of its file.
func load(name string) int {
	text, _ := os.ReadFile(name) // a missing one is 0
	return len(text)
}

// store ignores errors: any value of a counter is right.
func store(name string, n int) {
	if f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE, 0o600); err == nil {
		f.Truncate(int64(n))
		f.Sync()
		f.Close()
	}
}
