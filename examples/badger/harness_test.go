// Package badger tests the transactions of badger in one server.
package badger

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

const workingDisk = cluster.DefaultFaults &^ cluster.Disk

// FuzzBadger avoids the bugs in the directory found, and has to pass.
func FuzzBadger(f *testing.F) { fuzz(f, workingDisk, "-remove-empty") }

// FuzzAllFaults adds full and failing disks, and opens the files as a crash has left them.
func FuzzAllFaults(f *testing.F) { fuzz(f, cluster.DefaultFaults) }

// FuzzNoConflicts has to fail: it turns off what makes badger serializable.
func FuzzNoConflicts(f *testing.F) { fuzz(f, workingDisk, "-remove-empty", "-detect-conflicts=false") }

func fuzz(f *testing.F, faults cluster.Faults, flags ...string) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Program("a", "github.com/ijongo/ijongo/examples/badger/server", flags...)
		c.Ready("listening on")
		c.Faults, c.Startup = faults, 100*time.Millisecond
		workload.Transactions{Transact: transact, Level: workload.Serializable, Registers: c.ChooseBool("registers")}.Attach(c)
	})
}

var client = http.Client{Timeout: 2 * time.Second}

func transact(machine string, ops []*workload.MicroOp) error {
	body, err := json.Marshal(ops)
	if err != nil {
		return err
	}
	resp, err := client.Post("http://"+machine+":8080", "application/json", bytes.NewReader(body))
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	switch body, err = io.ReadAll(resp.Body); {
	case err != nil:
		return err
	case resp.StatusCode == http.StatusConflict:
		return workload.ErrRejected
	case resp.StatusCode != http.StatusOK:
		return errors.New(string(body))
	}
	return json.Unmarshal(body, &ops)
}
