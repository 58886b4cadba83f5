package servers

import (
	"log"
	"os"
	"strconv"
	"syscall"
)

// ServeAlone refuses to start twice, in the usual way. On Linux it starts again after a kill.
func ServeAlone() {
	text, _ := os.ReadFile("server.pid")
	if pid, _ := strconv.Atoi(string(text)); pid > 0 && syscall.Kill(pid, 0) == nil {
		log.Fatalf("another server runs, as process %d", pid)
	}
	os.WriteFile("server.pid", []byte(strconv.Itoa(os.Getpid())), 0o600)
	select {}
}
