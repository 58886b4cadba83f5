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
