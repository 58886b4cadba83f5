package calls

import (
	"fmt"
	"io"
	"net"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/locks"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

const deadlockCheck = "no server is deadlocked"

// A goroutine is deadlocked if it waits in each of some samples, which spread over the time to
// recover. That is shorter while a failure shrinks.
const (
	samples       = 100
	leastPatience = 10 * time.Second
)

// watchLocks makes the machines that run other programs answer checkLocks, and keeps the answers out
// of timelines.
func watchLocks(cluster *spec.Spec) {
	cluster.Protocols = append(cluster.Protocols, spec.Protocol{Port: locks.Port, Name: func(s spec.Segment) (string, int) { return "", len(s.Data) }})
	for i := range cluster.Machines {
		if m := &cluster.Machines[i]; m.File != "" {
			m.Env = append(m.Env, locks.Env+"=1")
		}
	}
}

// checkLocks fails the run if a goroutine of a server waits for a lock all the time.
func (s *session) checkLocks(cluster *spec.Spec) {
	if cluster.OneProcess { // the goroutines of crashed machines would count
		return
	}
	patience := *cluster.Recovery
	if patience < leastPatience {
		patience = leastPatience
	}
	for _, machine := range s.machines {
		waiters, err := waitersOn(machine)
		for i := 0; i < samples && len(waiters) > 0; i++ {
			time.Sleep(patience / samples)
			var later locks.Waiters
			later, err = waitersOn(machine)
			waiters = waiters.Still(later)
		}
		switch {
		case err != nil:
			fmt.Printf("%s: not decided: %s is down, or not instrumented\n", deadlockCheck, machine)
		case len(waiters) > 0 && s.reshaped != "":
			fmt.Printf("%s: not decided: %s waits for a lock, after %s\n", deadlockCheck, machine, s.reshaped)
		case len(waiters) > 0:
			harness.Fail(cluster, deadlockCheck, waiters.Culprit(), fmt.Sprintf("%s: goroutines have waited for locks for %v\n\n%v", machine, patience, waiters))
		}
	}
}

func waitersOn(machine string) (locks.Waiters, error) {
	const timeout = 5 * time.Second
	conn, err := net.DialTimeout("tcp4", net.JoinHostPort(machine, strconv.Itoa(locks.Port)), timeout)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(timeout)); err != nil {
		return nil, err
	}
	stacks, err := io.ReadAll(conn)
	if err != nil {
		return nil, err
	}
	return locks.Parse(string(stacks)), nil
}
