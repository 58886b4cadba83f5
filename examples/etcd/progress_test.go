package etcd

import (
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// TestEarlyProgress shows everything/found/early-progress.scenario in plain Go. If this fails, etcd was fixed.
func TestEarlyProgress(t *testing.T) {
	c, stop := startAlone(t, configAlone(t.TempDir()))
	defer stop()
	_, err := c.Put(t.Context(), "key", "value")
	must(t, err)
	for range 10 {
		if progressComesFirst(t, c, true) {
			t.Fatal("a notification precedes the event, although none was under way")
		}
	}
	for attempt := range 300 {
		if progressComesFirst(t, c, false) {
			t.Log("in attempt", attempt+1)
			return
		}
	}
	t.Error("no notification precedes the event")
}

// progressComesFirst requests notifications for one watch, and perhaps awaits them. It then opens a second watch on
// the stream, and reports whether that hears of the key's revision before it has the key's event.
func progressComesFirst(t *testing.T, c *clientv3.Client, await bool) bool {
	stream := clientv3.NewWatcher(c)
	defer func() { must(t, stream.Close()) }()
	first := stream.Watch(t.Context(), "other")
	for range 50 {
		must(t, stream.RequestProgress(t.Context()))
		if await {
			<-first
		}
	}
	r := <-stream.Watch(t.Context(), "key", clientv3.WithRev(1))
	must(t, r.Err())
	return r.IsProgressNotify() && r.Header.Revision == 2
}
