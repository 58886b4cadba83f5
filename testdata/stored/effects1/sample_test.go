package sample

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzSample(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Power
		c.LongestOutage = -1
		c.Recovery = 10 * time.Second
		c.Machine("a", Serve)
		if os.Getenv("SILENT") == "" {
			c.Ready("listening")
		}
		c.Move("rotate", func(cluster.Call) error {
			_, err := Ask("a", "rotate")
			return err
		})
		workload.Set{
			Add: func(machine, value string) error {
				_, err := Ask(machine, "add "+value)
				return err
			},
			Read: func(machine string) ([]string, error) {
				text, err := Ask(machine, "list")
				return strings.Fields(text), err
			},
			Options: workload.Options{Pause: 200 * time.Millisecond},
		}.Attach(c)
	})
}
