// Package bleve tests the safe batches, merges and online copies of bleve in one server.
package bleve

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzBleve(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		workers := c.ChooseInt("workers", 1, 2)
		config := fmt.Sprintf(`{"forceSegmentType": "zap", "forceSegmentVersion": %d,
			"numSnapshotsToKeep": %d, "scorchPersisterOptions": {"NumPersisterWorkers": %d,
			"MaxSizeInMemoryMergePerWorker": %d, "PersisterNapTimeMSec": %d, "PersisterNapUnderNumFiles": %d}}`,
			c.ChooseInt("zap", 17, 15), c.ChooseInt("snapshots", 1, 3), workers, workers-1,
			c.ChooseInt("nap", 0, 50), c.ChooseInt("files", 1000, 4))
		c.Program("a", "github.com/ijongo/ijongo/examples/bleve/server", "-config", config, "-sync-new="+c.Choose("syncnew", "false", "true"))
		c.Ready("listening on")
		c.Forbid("panic serving")
		c.Forbid("async panic")
		c.Faults, c.Startup = cluster.DefaultFaults&^cluster.Cut, 100*time.Millisecond
		c.Move("merge", func(call cluster.Call) error { return do(call.Machine, "merge") })
		read := c.Choose("read", "search", "copy")
		workload.Set{
			Add:    func(machine, value string) error { return do(machine, "index", value) },
			Remove: func(machine, value string) error { return do(machine, "delete", value) },
			Read: func(machine string) ([]string, error) {
				ids, err := ask(machine, read)
				return strings.Fields(ids), err
			},
			Options: workload.Options{Writers: c.ChooseInt("writers", 1, 4), Readers: 1, Pause: 100 * time.Millisecond},
		}.Attach(c)
	})
}

var client = http.Client{Timeout: 2 * time.Second}

func do(machine string, path ...string) error {
	_, err := ask(machine, path...)
	return err
}

func ask(machine string, path ...string) (string, error) {
	resp, err := client.Post("http://"+machine+":8080/"+strings.Join(path, "/"), "", nil)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		return "", errors.Join(err, errors.New(string(body)))
	}
	return string(body), nil
}
