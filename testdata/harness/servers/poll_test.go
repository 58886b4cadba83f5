package servers

import (
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

var events = make(chan string)

func await() string { return <-events }

func serve(w http.ResponseWriter, _ *http.Request) { w.Write([]byte(await())) }

func retry(http.ResponseWriter, *http.Request) {
	for {
		time.Sleep(time.Second)
	}
}

var conn net.Conn

func FuzzPoll(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		leaves := c.Option("client", "leaves", "stays") == "leaves"
		handler := map[string]http.HandlerFunc{"awaits": serve, "retries": retry}[c.Option("server", "awaits", "retries")]
		c.Machine("a", func() { http.ListenAndServe(":80", handler) })
		c.Setup(func() (err error) {
			if conn, err = net.Dial("tcp", "a:80"); err != nil {
				return err
			}
			if _, err = conn.Write([]byte("GET / HTTP/1.0\r\n\r\n")); leaves {
				conn.Close()
			}
			return err
		})
	})
}
