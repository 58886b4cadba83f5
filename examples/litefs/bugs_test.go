package litefs

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/superfly/litefs"
	"github.com/superfly/litefs/http"
)

// The tests of this file show bugs of LiteFS in plain Go. If one fails, LiteFS was fixed.

var client = http.NewClient()

type node struct {
	*litefs.Store
	server *http.Server
	url    string
	exited atomic.Bool
}

// start runs a node on dir. It is the primary if no other is given.
func start(t *testing.T, dir string, primary *node) *node {
	t.Helper()
	n := &node{Store: litefs.NewStore(dir, primary == nil)}
	n.Client = http.NewClient()
	n.Exit = func(int) { n.exited.Store(true) }
	n.server = http.NewServer(n.Store, "localhost:0")
	if err := n.server.Listen(); err != nil {
		t.Fatal(err)
	}
	n.url = n.server.URL()
	t.Cleanup(n.stop)
	n.Leaser = litefs.NewStaticLeaser(true, "primary", n.url)
	if primary != nil {
		n.Leaser = litefs.NewStaticLeaser(false, "primary", primary.url)
	}
	if err := n.Open(); err != nil {
		t.Fatal("the node does not start: ", err)
	}
	n.server.Serve()
	<-n.ReadyCh() // a replica has caught up
	return n
}

func (n *node) stop() { n.server.Close(); n.Close() }

func (n *node) export(name string) ([]byte, error) {
	r, err := client.Export(context.Background(), n.url, name)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}

// image returns a database of one page. LiteFS reads only its header.
func image(pageSize int) io.Reader {
	b := make([]byte, pageSize)
	copy(b, "SQLite format 3\x00")
	binary.BigEndian.PutUint16(b[16:], uint16(pageSize))
	b[18], b[19] = 1, 1
	binary.BigEndian.PutUint32(b[28:], 1)
	return bytes.NewReader(b)
}

func (n *node) mustImport(t *testing.T, name string, pageSize int) {
	t.Helper()
	if err := client.Import(t.Context(), n.url, name, image(pageSize)); err != nil {
		t.Fatal(err)
	}
}

// TestImportOtherPageSize shows that such an import ends the primary, and that it never starts again.
func TestImportOtherPageSize(t *testing.T) {
	dir := t.TempDir()
	a := start(t, dir, nil)
	a.mustImport(t, "db", 4096)
	if err := client.Import(t.Context(), a.url, "db", image(8192)); err == nil || !a.exited.Load() {
		t.Fatalf("the primary has not exited, and the import returns %v", err)
	}
	a.stop()

	again := litefs.NewStore(dir, true)
	again.Leaser, again.Exit = a.Leaser, func(int) {}
	defer again.Close()
	if err := again.Open(); err == nil || !strings.Contains(err.Error(), "must be a single page") {
		t.Errorf("the next start returns %v", err)
	}
}

// TestOrphanDatabase shows that a database which the new primary lacks stays on the old one.
func TestOrphanDatabase(t *testing.T) {
	dirA, dirB := t.TempDir(), t.TempDir()
	a := start(t, dirA, nil)
	start(t, dirB, a).stop()
	a.mustImport(t, "db", 4096)
	a.stop()

	b := start(t, dirB, nil)
	a = start(t, dirA, b)
	time.Sleep(2 * time.Second)
	if _, err := b.export("db"); err != litefs.ErrDatabaseNotFound {
		t.Errorf("the primary returns %v", err)
	}
	if data, err := a.export("db"); err != nil || len(data) != 4096 {
		t.Errorf("the replica returns %d bytes and %v", len(data), err)
	}
}

// TestFailedImport shows that a failed import leaves an empty database, which can be exported.
// The cause is in http/server.go:308 and 334 (model-labelled).
func TestFailedImport(t *testing.T) {
	a := start(t, t.TempDir(), nil)
	if client.Import(t.Context(), a.url, "db", strings.NewReader("no database")) == nil {
		t.Fatal("the import succeeds")
	}
	if data, err := a.export("db"); err != nil || len(data) != 0 {
		t.Errorf("the export returns %d bytes and %v", len(data), err)
	}
}
