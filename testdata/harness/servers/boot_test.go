package servers

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func printBoot() {
	var names []string
	entries, _ := os.ReadDir("/run/boot")
	for _, e := range entries {
		names = append(names, e.Name())
	}
	self, _ := os.Readlink("/proc/self")
	uptime, _ := os.ReadFile("/proc/uptime")
	seconds, _, _ := strings.Cut(string(uptime), ".")
	fmt.Printf("process %d in /proc/%s, up %ss, /run has %v\n", os.Getpid(), self, seconds, names)
	os.WriteFile("/run/boot/mark", nil, 0o600)
	syscall.Sync()
	select {}
}

func FuzzBoot(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", printBoot)
		c.WriteFile("a", "/run/boot/secret", "x")
	})
}
