package shrink

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/figure"
	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// A Failure is one row of the benchmark.
type Failure struct {
	Name    string // of its files
	Subject runner.Subject
	Bug     runner.Bug
	Edit    Edit
}

// Failures are all that is measured.
var Failures = []Failure{
	failure("prometheus", "Prometheus, out-of-order sample", Edit{"harness_test.go", "a := db.Appender(ctx)", logLine}),
	failure("mochi-mqtt", "mochi-mqtt, unsent PUBACK", Edit{"harness_test.go", "s := mqtt.New(nil)", logLine}),
	failure("buntdb-torn-write", "buntdb 71", buntdb),
	failure("buntdb-full-disk", "buntdb 72", buntdb),
	failure("buntdb-unsynced-shrink", "buntdb, unsynced shrink", buntdb),
	failure("memberlist-unseen-member", "memberlist, unseen member", Edit{"server/main.go", "for ; ; time.Sleep(time.Second) {", logLine}),
	failure("nats-consumer-update", "nats-server, a consumer's update during a shutdown", nats),
	failure("nats-reset-state", "nats-server, clustered state is reset", nats),
	failure("etcd-first-start", "etcd, first start", etcd),
	failure("etcd-renewed-lease", "etcd, renewed lease", etcd),
	failure("raft-697", "hashicorp/raft 697", raft),
	failure("raft-wal-full-file", "raft-wal, full file", raft),
}

// failure looks a bug up among the subjects. It panics if there is none, as the table is wrong then.
func failure(name, bug string, e Edit) Failure {
	for _, s := range figure.Shrunk {
		for _, b := range s.Bugs {
			if b.Name == bug {
				return Failure{name, s, b, e}
			}
		}
	}
	panic("no subject has the bug " + bug)
}

// Input returns the path of the failure's scenario, as the search has found it.
func (f *Failure) Input() string { return filepath.Join("bench/shrink/finds", f.Name+".scenario") }

// An Edit adds a statement to a server.
type Edit struct {
	File      string // in the directory of the harness
	After     string // the end of a line
	Statement string // prints added
}

// added is what an edit prints.
const added = "an added log line"

const logLine = `log.Print("` + added + `")`

// Where an example has its own server, that logs in each request or round. Others log as they start.
var (
	buntdb = Edit{"server/main.go", "key := r.URL.Path[1:]", logLine}
	raft   = Edit{"server.go", "func answer(w http.ResponseWriter, body string, err error) {", `hclog.Default().Info("` + added + `")`}
	nats   = Edit{"nats_test.go", "func serve(configuration []byte) {", logLine}
	etcd   = Edit{"etcd_test.go", "func serve(name string, members []string, settings ...string) {", logLine}
)

// apply returns the edited source.
func (e Edit) apply(source string) (string, error) {
	line := e.After + "\n"
	if n := strings.Count(source, line); n != 1 {
		return "", fmt.Errorf("%s has %d lines that end in %q (write an edit that fits one)", e.File, n, e.After)
	}
	return strings.Replace(source, line, line+e.Statement+"\n", 1), nil
}
