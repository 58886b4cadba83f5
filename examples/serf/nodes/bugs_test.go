package nodes

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
)

// These tests show the scenarios in found without ijongo. Each fails once its bug is fixed.

// withAndWithout runs a test with the trigger of its bug, and as a control without it.
func withAndWithout(t *testing.T, trigger string, test func(*testing.T, bool)) {
	for _, on := range []bool{false, true} {
		t.Run(fmt.Sprintf("%s=%v", trigger, on), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, on) })
		})
	}
}

// await returns as soon as s lists a member with the status.
func await(t *testing.T, s *serf.Serf, name string, status serf.MemberStatus) {
	t.Helper()
	deadline := time.Now().Add(5 * time.Minute)
	for lookup(s, name).Status != status {
		if time.Now().After(deadline) {
			t.Fatalf("%s is %v, not %v", name, lookup(s, name).Status, status)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func TestPrunedWhileAlive(t *testing.T) {
	withAndWithout(t, "prune", func(t *testing.T, prune bool) {
		n := newNetwork(t)
		configA, _ := n.config("a")
		configB, _ := n.config("b")
		configC, _ := n.config("c")
		a := n.start(configA)
		b := n.start(configB)
		c := n.start(configC)
		time.Sleep(time.Minute)
		n.connect("a", "c", false)
		n.connect("b", "c", false)
		time.Sleep(2 * time.Minute)

		// c returns, and b is the first to know.
		n.connect("a", "b", false)
		n.connect("b", "c", true)
		must(c.Memberlist().Join([]string{addressOf("b").String()})) // as Serf does when it reconnects
		await(t, b, "c", serf.StatusAlive)
		if status := lookup(a, "c").Status; status != serf.StatusFailed {
			t.Fatalf("a lists c as %v", status)
		}
		n.connect("a", "b", true)
		n.connect("a", "c", true)
		remove := a.RemoveFailedNode
		if prune {
			remove = a.RemoveFailedNodePrune
		}
		if err := remove("c"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)

		join(c, "b")
		join(b, "c")
		time.Sleep(3 * time.Minute)
		if got := b.Memberlist().NumMembers(); got != 3 {
			t.Fatalf("b gossips among %d members", got)
		}
		want := serf.StatusAlive
		if prune {
			want = serf.StatusNone
		}
		if got := lookup(b, "c").Status; got != want {
			t.Errorf("b lists c as %v, want %v", got, want)
		}
	})
}

func TestCoalescedTags(t *testing.T) {
	withAndWithout(t, "coalesce", func(t *testing.T, coalesce bool) {
		n := newNetwork(t)
		configA, events := n.config("a")
		if coalesce { // as the agent does
			configA.CoalescePeriod = 3 * time.Second
			configA.QuiescentPeriod = time.Second
		}
		configB, _ := n.config("b")
		configB.Tags = map[string]string{"role": "web"}
		a := n.start(configA)
		b := n.start(configB)
		time.Sleep(time.Minute)

		n.connect("a", "b", false)
		await(t, a, "b", serf.StatusFailed)
		n.connect("a", "b", true)
		if err := b.SetTags(map[string]string{"role": "db"}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(3 * time.Minute)

		if m := lookup(a, "b"); m.Status != serf.StatusAlive || m.Tags["role"] != "db" {
			t.Fatalf("a lists b as %v with %v", m.Status, m.Tags)
		}
		var got string
		for len(events) > 0 {
			for _, m := range (<-events).(serf.MemberEvent).Members {
				if m.Name == "b" {
					got = m.Tags["role"]
				}
			}
		}
		want := "db"
		if coalesce {
			want = "web"
		}
		if got != want {
			t.Errorf("the last event of b has the role %q, want %q", got, want)
		}
	})
}

// The panic is in one of Serf's goroutines, so this test runs itself in a child process.
func TestQueryDuringCreate(t *testing.T) {
	const variable = "SERF_TEST_START_DELAY"
	if delay, ok := os.LookupEnv(variable); ok {
		synctest.Test(t, func(t *testing.T) { restartDuringRotation(t, must(time.ParseDuration(delay))) })
		return
	}
	for _, delay := range []time.Duration{0, 250 * time.Millisecond} {
		child := exec.Command(os.Args[0], "-test.run=^TestQueryDuringCreate$")
		child.Env = append(os.Environ(), variable+"="+delay.String())
		output, err := child.CombinedOutput()
		panics := strings.Contains(string(output), "nil pointer") && strings.Contains(string(output), "handleInstallKey")
		if slow := delay > 0; panics != slow || (err != nil) != slow {
			t.Errorf("with a delay of %v: %v\n%s", delay, err, output)
		}
	}
}

// restartDuringRotation restarts b while a installs a key. The delay is that of looking up b's address.
func restartDuringRotation(t *testing.T, delay time.Duration) {
	n := newNetwork(t)
	config := func(name string) *serf.Config {
		config, _ := n.config(name)
		config.MemberlistConfig.Keyring = must(memberlist.NewKeyring(nil, firstKey))
		return config
	}
	a := n.start(config("a"))
	b := n.start(config("b"))
	time.Sleep(time.Minute)
	if err := b.Shutdown(); err != nil {
		t.Fatal(err)
	}

	restarted := config("b")
	restarted.MemberlistConfig.Transport.(*port).delay = delay
	installed := make(chan error, 1)
	go func() {
		_, err := a.KeyManager().InstallKey(base64.StdEncoding.EncodeToString(make([]byte, 16)))
		installed <- err
	}()
	n.start(restarted)
	if err := <-installed; err != nil {
		t.Fatal(err)
	}
}
