// Package seaweedfsraft tests a list that servers replicate with seaweedfs/raft.
package seaweedfsraft

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzList(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		members := []string{"a", "b", "c"}[:c.ChooseInt("servers", 3, 1)]
		for _, name := range members {
			c.Program(name, "github.com/ijongo/ijongo/examples/seaweedfs-raft/server", name, strings.Join(members, ","))
		}
		c.Ready("listening on")
		c.Forbid("panic serving")
		// The library promises nothing about a disk that fails.
		c.Faults, c.Startup = cluster.DefaultFaults&^cluster.Disk, 200*time.Millisecond
		if c.Choose("snapshots", "automatic", "manual") == "manual" {
			c.Move("snapshot", func(call cluster.Call) error {
				_, err := ask(call.Machine, "snapshot")
				return err
			})
		}
		c.Setup(func() (err error) { // until a first commit, only the founder may lead
			for _, name := range members {
				if _, err = ask(name, "do/"); err == nil {
					break
				}
			}
			return err
		})
		workload.List{
			Append: func(machine, value string) error {
				_, err := ask(machine, "do/"+value)
				return err
			},
			Read:    func(machine string) ([]string, error) { return ask(machine, "do/") },
			Options: workload.Options{Readers: 1, Pause: 10 * time.Millisecond, Progress: 10 * time.Second},
		}.Attach(c)
		workload.Convergence{Read: func(machine string) (string, error) {
			values, err := ask(machine, "local")
			return strings.Join(values, "\n"), err
		}}.Attach(c)
	})
}

var client = http.Client{Timeout: time.Second}

func ask(machine, path string) ([]string, error) {
	resp, err := client.Post("http://"+machine+":8080/"+path, "", nil)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	switch {
	case err != nil:
		return nil, err
	case resp.StatusCode == http.StatusMisdirectedRequest:
		return nil, workload.ErrRejected
	case resp.StatusCode != http.StatusOK:
		return nil, errors.New(strings.TrimSpace(string(body)))
	}
	return strings.Fields(string(body)), nil
}
