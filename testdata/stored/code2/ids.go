// Package ids is a server that keeps replacing two files.
package ids

import (
	"log"
	"os"
	"time"
)

func Serve() {
	log.Print("ready")
	for {
		time.Sleep(200 * time.Millisecond)
		for _, work := range []func(){save, backUp} {
			work()
		}
	}
}

func save() {
	if _, err := os.Stat("count.new"); err == nil {
		log.Print("an update was interrupted")
	}
	os.WriteFile("count.new", []byte("1"), 0o600)
	os.Rename("count.new", "count")
}

func backUp() {
	os.WriteFile("backup.new", []byte("1"), 0o600)
	os.Rename("backup.new", "backup")
}
