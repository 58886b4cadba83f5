package main

import (
	"testing"
	"time"
)

func TestDivideProfile(t *testing.T) {
	times, total, err := divideProfile(`Type: cpu
-----------+------
      10ms   runtime.mallocgc
             github.com/ijongo/ijongo/runtime/internal/common/deep.(*Copier).Copy
             github.com/ijongo/ijongo/runtime/internal/nodes/environment.(*Process).Send
-----------+------
      20ms   github.com/ijongo/ijongo/runtime/internal/common/deep.Hash (inline)
             github.com/ijongo/ijongo/runtime/internal/nodes/environment.(*Process).Decide
             github.com/ijongo/ijongo/examples/etcd-raft.(*node).apply
-----------+------
      30ms   go.etcd.io/raft/v3.(*raft).Step
             github.com/ijongo/ijongo/runtime/internal/nodes/environment.(*Process).do
-----------+------
      40ms   runtime.gcBgMarkWorker
-----------+------
`)
	const ms = time.Millisecond
	want := [...]time.Duration{inCopies: 10 * ms, inWorld: 20 * ms, inLibrary: 30 * ms, inBackground: 40 * ms}
	if times != want || total != 100*ms || err != nil {
		t.Errorf("got %v, %v, %v", times, total, err)
	}
}
