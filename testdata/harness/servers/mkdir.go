package servers

import "os"

// ServeOnce has a bug that any restart shows.
func ServeOnce() {
	if err := os.Mkdir("data", 0o700); os.IsExist(err) {
		panic(err) // the bug
	}
	select {}
}
