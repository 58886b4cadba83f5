package hotstuff

import (
	"bytes"
	"os"
	"os/exec"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/relab/hotstuff"
)

// TestFetchedBlockHangsPruning shows a bug without ijongo, and passes as long as it is there. Nothing can end the
// replica's loop, so the test runs in a process of its own.
func TestFetchedBlockHangsPruning(t *testing.T) {
	const inChild = "HOTSTUFF_TEST_CHILD"
	if os.Getenv(inChild) == "" {
		child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), inChild+"=1")
		out, err := child.CombinedOutput()
		if child.ProcessState.ExitCode() != exitHangs {
			t.Errorf("no replica stays in PruneToHeight: the bug is gone (%v)\n%s", err, out)
		}
		return
	}

	go exitIfStuckIn("PruneToHeight")
	synctest.Test(t, func(t *testing.T) {
		const liar, victim = 2, 1
		c := startCluster(t, true)
		c.links[4][victim].held = true // the victim gets the block of view 2, and no later one
		timeOut()
		c.deliver()

		// The liar makes up a block with the view of its parent, and names it in a certificate with the wrong
		// signatures. The victim rejects the certificate, but only after it has fetched the block.
		newViews := c.replicas[liar].newViews
		qc, _ := newViews[len(newViews)-1].QC()
		madeUp := hotstuff.NewBlock(qc.BlockHash(), qc, "", qc.View(), liar)
		c.replicas[liar].madeUp = madeUp
		lie := hotstuff.NewSyncInfo().WithQC(hotstuff.NewQuorumCert(qc.Signature(), qc.View(), madeUp.Hash()))
		c.replicas[liar].send(victim, hotstuff.NewViewMsg{ID: liar, SyncInfo: lie})
		c.deliver()

		c.links[4][victim].held = false
		c.deliver()
	})
}

const exitHangs = 3

// exitIfStuckIn ends the process once fifty samples in a row have found a goroutine in the function.
func exitIfStuckIn(function string) {
	stacks := make([]byte, 1<<20)
	for inRow := 0; inRow < 50; {
		time.Sleep(10 * time.Millisecond)
		inRow++
		if !bytes.Contains(stacks[:runtime.Stack(stacks, true)], []byte(function)) {
			inRow = 0
		}
	}
	os.Exit(exitHangs)
}
