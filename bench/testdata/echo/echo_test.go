// Package echo is the smallest cluster with a network: one server, and no annotations.
package echo

import (
	"io"
	"log"
	"net"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzEcho(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", serve)
		c.Ready("listening")
		c.Client(ask)
	})
}

func serve() {
	l, err := net.Listen("tcp", ":7")
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	for {
		if conn, err := l.Accept(); err == nil {
			go func() {
				defer conn.Close()
				io.Copy(conn, conn)
			}()
		}
	}
}

// ask sends a byte, and waits for it. Any step may fail.
func ask() {
	time.Sleep(50 * time.Millisecond)
	conn, err := net.DialTimeout("tcp", "a:7", time.Second)
	if err != nil {
		return
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	conn.Write([]byte("x"))
	conn.Read(make([]byte, 1))
}
