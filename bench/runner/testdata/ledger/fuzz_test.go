package ledger

import (
	"fmt"
	"hash/crc32"
	"net"
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzServer fails if a deposit is lost. With the variant "telling" the server is fixed, but one run in
// eight fails with a hash of all its answers and their times, so that a test can compare campaigns.
func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		variant := c.Option("variant", "buggy", "fixed", "telling")
		c.OneProcess = os.Getenv("PROCESSES") != "several"
		c.Faults = cluster.Kill | cluster.Pause
		c.Machine("a", func() { Serve(variant != "buggy") })
		var acknowledged int
		var history uint32
		call := func(request string) (deposits int, err error) {
			answer, err := ask(request)
			history = crc32.Update(history, crc32.IEEETable, fmt.Append(nil, answer, time.Now().UnixNano()))
			if err == nil {
				_, err = fmt.Sscan(answer, &deposits)
			}
			return deposits, err
		}
		for _, request := range []string{"deposit", "close"} {
			c.Move(request, func(cluster.Call) error {
				deposits, err := call(request)
				acknowledged = max(acknowledged, deposits)
				return err
			})
		}
		c.Finally("the server answers", func() error {
			deposits, err := call("read")
			switch {
			case err != nil:
			case deposits < acknowledged:
				c.Violated("no deposit is lost", "%d of %d are left", deposits, acknowledged)
			case variant == "telling" && history%8 == 0:
				c.Violated("the run is secret", "its hash is %x", history)
			}
			return err
		})
	})
}

func ask(request string) (string, error) {
	conn, err := net.Dial("udp", "a:7000")
	if err != nil {
		return "", err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	fmt.Fprint(conn, request)
	buf := make([]byte, 64)
	n, err := conn.Read(buf)
	return string(buf[:n]), err
}
