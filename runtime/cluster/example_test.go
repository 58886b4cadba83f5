//go:build go1.27

package cluster_test

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// serve is the server under test. It counts POST requests by appending a byte to a
// file, and has a bug: it acknowledges a request without an fsync.
func serve() {
	file, err := os.OpenFile("count", os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o666)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			if _, err := file.WriteString("+"); err != nil {
				log.Fatal(err)
			}
		}
		info, err := file.Stat()
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprint(w, info.Size())
	})))
}

// request returns the count with which the server responds.
func request(method string) (count int, err error) {
	r, err := http.NewRequest(method, "http://server/", nil)
	if err != nil {
		return 0, err
	}
	response, err := (&http.Client{Timeout: time.Second}).Do(r)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	_, err = fmt.Fscan(response.Body, &count)
	return count, err
}

// fuzzCounter finds that a power failure loses acknowledged requests.
func fuzzCounter(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power
		c.Machine("server", serve)

		acknowledged := 0
		c.Client(func() {
			if _, err := request(http.MethodPost); err == nil {
				acknowledged++
			}
		})
		c.Finally("acknowledged requests are durable", func() error {
			count, err := request(http.MethodGet)
			if err == nil && count < acknowledged {
				err = fmt.Errorf("the count is %d after %d were acknowledged", count, acknowledged)
			}
			return err
		})
	})
}

// A harness is a fuzz test, which runs only in the simulator. Copy this code to a
// test file, rename fuzzCounter to FuzzCounter, and run
//
//	ijongo fuzz .
func Example() {
	_ = fuzzCounter
}
