package nats

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// TestHalfMadeStream shows in plain Go what FuzzAlone finds. A server makes a stream in two files,
// and is killed when it has written the first. The stream is made again and used, but the second
// file is not, so that the next start ignores all of it. If this fails, nats-server was fixed.
func TestHalfMadeStream(t *testing.T) {
	dir := t.TempDir()
	s, js := begin(t, dir)
	create(t, js, &nats.StreamConfig{Name: "orders"})
	end(s)
	if err := os.Remove(filepath.Join(dir, "jetstream/$G/streams/orders/meta.sum")); err != nil {
		t.Fatal(err)
	}

	s, js = begin(t, dir)
	create(t, js, &nats.StreamConfig{Name: "orders"})
	publish(t, js, 1)
	end(s)

	s, js = begin(t, dir)
	defer end(s)
	if _, err := js.GetMsg("orders", 1); err == nil {
		t.Error("the message is there after all")
	} else {
		t.Log(err)
	}
}

// TestLimitAfterDeletion shows in plain Go what FuzzLimit finds. A stream keeps the last ten messages,
// and nothing on disk says that the others are gone. After a crash the server reads all of them,
// removes those that were deleted, and then as many as are too many. As one was deleted, an old one
// is back, although it was also purged. If this fails, nats-server was fixed.
func TestLimitAfterDeletion(t *testing.T) {
	dir := t.TempDir()
	s, js := begin(t, dir)
	defer end(s)
	create(t, js, &nats.StreamConfig{Name: "orders", MaxMsgs: 10})
	publish(t, js, 20)
	if _, err := js.GetMsg("orders", 10); err == nil {
		t.Fatal("the stream has eleven messages")
	}
	if err := js.PurgeStream("orders", &nats.StreamPurgeRequest{Sequence: 11}); err != nil {
		t.Fatal(err)
	}
	if err := js.DeleteMsg("orders", 15); err != nil {
		t.Fatal(err)
	}

	again, js := begin(t, crash(t, dir))
	defer end(again)
	if _, err := js.GetMsg("orders", 10); err != nil {
		t.Error("message 10 is not back:", err)
	}
	if _, err := js.GetMsg("orders", 15); err == nil {
		t.Error("the deleted message is back too")
	}
}

// TestAppendedBlock shows found/appended-block.scenario in plain Go. If this fails, nats-server was fixed.
func TestAppendedBlock(t *testing.T) {
	if err := readAfterEmptyBlock(t, nats.NoCompression); err != nil {
		t.Errorf("without compression: %v", err)
	}
	if err := readAfterEmptyBlock(t, nats.S2Compression); err == nil {
		t.Error("with compression the message is there after all")
	}
}

// readAfterEmptyBlock crashes a server whose second block is still empty. It then publishes a message,
// crashes the server again, and returns the error of reading the first message.
func readAfterEmptyBlock(t *testing.T, compression nats.StoreCompression) error {
	const blocks = "jetstream/$G/streams/orders/msgs"
	dir := t.TempDir()
	s, js := begin(t, dir)
	defer end(s)
	create(t, js, &nats.StreamConfig{Name: "orders", MaxBytes: 120_000, Compression: compression}) // blocks of 32 kB
	const size = 20_000
	for range 2 {
		if _, err := js.Publish("orders", make([]byte, size)); err != nil {
			t.Fatal(err)
		}
	}
	for compression != nats.NoCompression && fileSize(t, filepath.Join(dir, blocks, "1.blk")) > size {
		time.Sleep(time.Millisecond)
	}
	dir = crash(t, dir)
	if err := os.Truncate(filepath.Join(dir, blocks, "2.blk"), 0); err != nil {
		t.Fatal(err)
	}

	s, js = begin(t, dir)
	defer end(s)
	publish(t, js, 1)

	s, js = begin(t, crash(t, dir))
	defer end(s)
	_, err := js.GetMsg("orders", 1)
	return err
}

// crash returns a copy of the directory of a running server: what a kill would leave.
func crash(t *testing.T, dir string) string {
	crashed := t.TempDir()
	if err := os.CopyFS(crashed, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return crashed
}

func fileSize(t *testing.T, path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	return info.Size()
}

// begin starts a server that syncs each message.
func begin(t *testing.T, dir string) (*server.Server, nats.JetStreamContext) {
	s, err := server.NewServer(&server.Options{Port: -1, JetStream: true, StoreDir: dir, SyncAlways: true})
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	return s, connectTo(t, s)
}

func connectTo(t *testing.T, s *server.Server) nats.JetStreamContext {
	if !s.ReadyForConnections(10 * time.Second) {
		t.Fatal("the server does not begin")
	}
	c, err := nats.Connect(s.ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	js, err := c.JetStream()
	if err != nil {
		t.Fatal(err)
	}
	return js
}

func end(s *server.Server) {
	s.Shutdown()
	s.WaitForShutdown()
}

func create(t *testing.T, js nats.JetStreamContext, config *nats.StreamConfig) {
	if _, err := js.AddStream(config); err != nil {
		t.Fatal(err)
	}
}

func publish(t *testing.T, js nats.JetStreamContext, messages int) {
	for range messages {
		if _, err := js.Publish("orders", []byte("acknowledged")); err != nil {
			t.Fatal(err)
		}
	}
}

// These failures of FuzzEverything in v2.15.4 have neither a plain test nor a scenario, so none counts as a
// bug. Their causes are read from a timeline and from the files of server/ (model-labelled). Numbers without
// a file are upstream issues or pull requests. No report of these very failures was found; for the last one,
// none was sought.
//
//   - "is still there": after several crashes, a replicated work queue keeps an acknowledged message for
//     minutes. checkStateForInterestStream (consumer.go:7424) may be the cause: it skips acknowledged
//     messages for good if it runs before the stream has replayed them. So may checkForOrphanMsgs
//     (jetstream.go:1714): a server that starts removes such messages without its log, so a replica that was
//     away keeps them. 7791 has a similar effect.
//   - "assets are as the answers said": a list of consumers times out after a shutdown during the recovery of
//     the metadata. The server skips the consumers (jetstream_cluster.go:7610) and writes a snapshot without
//     them (line 2532). After a restart it deletes its durable consumers as orphans.
//   - "servers have the assets that are listed": a stream has no leader after a crash while it is scaled from
//     one replica to three and back, with sync_interval: always. Probably prepareStreamRecovery
//     (jetstream_cluster.go:4331) truncates a message that was stored before writes went through the log, and
//     the only member waits for a leader to send it. A review of 8447 names a similar case, which is fixed.
//   - "every server is healthy": a stream "could not be recovered" after a single server has crashed while
//     creating it. Each start leaves the directory without meta.inf in place (jetstream.go:1475), and
//     /healthz wants a stream for every directory (monitor.go:3888), as 3752 intends.
//   - newRespInbox panics at a shutdown while consumers are listed: jetstream_cluster.go:12625 uses s.sys
//     after events.go:2038 has cleared it.
//   - jsLeaderAccountPurgeRequest (jetstream_api.go:3487) panics if the server's cluster is nil, apparently
//     during a shutdown.
//
// These bugs of v2.14.2 have no scenario either (model-labelled):
//
//   - 8312, a compaction corrupts a compressed block. It takes a block of 2 MB after compression, and the
//     payloads are repetitions.
//   - 8321, a log is reset at a snapshot's last entry. No known calls leave the commit index behind a
//     snapshot.
//   - 8332, a truncated membership change stays. The next leader's first entry repairs it, and the checks
//     exempt a server that was to be removed.
//   - 8366, a block's key is not synced. That is so only without sync_interval: always, and then no release
//     syncs the stream's metadata either.
//   - 8410, a consumer is rejected on a new stream. No check says that a call must succeed.
//   - 8465, a shutdown skips its snapshot, or hangs. The log makes up for the snapshot, and no path to the
//     hang is known.
//
// In v2.10.22, FuzzStream fails in these ways:
//
//   - "the stream is there": a restarted server finds a short snapshot, takes the stream for an orphan and
//     deletes it. Jepsen has reported that in 6888.
//   - "agree committed": two servers commit different entries at one index, as in 5957. Fixed in v2.10.23.
//   - A deleted message returns.
//   - A message is lost, also in v2.10.27.
