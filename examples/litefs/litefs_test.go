// Package litefs tests LiteFS without FUSE. The directory found has its findings.
package litefs

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/superfly/litefs"
	lhttp "github.com/superfly/litefs/http"
)

// FuzzSame has no checks of its own: the nodes have to answer the same, also with a new primary and after restarts.
func FuzzSame(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		for _, name := range []string{"a", "b", "c"} {
			c.Machine(name, func() { serve(name) })
			c.WriteFile(name, "data/clusterid", "LFSC0123456789ABCDEF") // Consul would hold it
		}
		c.Setup(serveLease)
		if c.Option("databases", "created", "none") == "created" {
			c.Setup(create)
		}
		c.Startup = 2500 * time.Millisecond

		calls.Client{
			Connect: func(machine string) (*Client, error) { return connect(machine), nil },
			Values: map[string][]string{
				"name":     {"n0", "n1"},
				"pages":    {"1", "2", "5"},
				"pageSize": strings.Split(c.Option("sizes", "512", "512,4096"), ","), // a second size ends the primary
			},
			Neutral: []string{"Promote"},
		}.Attach(c)
	})
}

// create waits until all nodes have both databases. One that a new primary lacks would stay on
// the others for ever, as found/orphan-database.scenario shows.
func create() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	var errs error
	for _, machine := range []string{"a", "b", "c"} {
		client := connect(machine)
		defer client.api.HTTPClient.CloseIdleConnections()
		for _, name := range []string{"n0", "n1"} {
			if _, err := client.Export(ctx, name); err != nil {
				errs = errors.Join(errs, err, client.Import(ctx, name, "first", 1, 512))
			}
		}
	}
	return errs
}

// serve runs a node as "litefs mount" does, but for the file system.
func serve(name string) {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)

	store := litefs.NewStore("data", true)
	store.Client = lhttp.NewClient()
	store.Leaser = leaser{litefs.NewStaticLeaser(true, name, url(name))}
	store.Retention, store.RetentionMonitorInterval = 3*time.Second, 3*time.Second // for snapshots
	server := lhttp.NewServer(store, lhttp.DefaultAddr)
	if err := errors.Join(store.Open(), server.Listen()); err != nil {
		log.Fatal(err)
	}
	server.Serve()
	go http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := drop(r.Context(), store.DB(r.FormValue("name"))); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	}))

	<-stop
	log.Print("closed: ", errors.Join(server.Close(), store.Close()))
}

// drop does what removing a database's file does, but waits until nobody uses the database.
func drop(ctx context.Context, db *litefs.DB) error {
	if db == nil || !db.Store().IsPrimary() {
		return errors.New("no such database, or not the primary")
	}
	lock, err := db.AcquireWriteLock(ctx, nil)
	if err != nil {
		return err
	}
	defer lock.Unlock()
	return db.Drop(ctx)
}

func url(machine string) string { return "http://" + machine + lhttp.DefaultAddr }

// A Client binds LiteFS's client, which takes a URL in each call, to one machine.
type Client struct {
	machine string
	api     *lhttp.Client
}

func connect(machine string) *Client { return &Client{machine, lhttp.NewClient()} }

// Import replaces a database by pages that repeat value, behind an SQLite header.
func (c *Client) Import(ctx context.Context, name, value string, pages, pageSize int) error {
	image := bytes.Repeat([]byte(value+" "), pages*pageSize/(len(value)+1)+1)[:pages*pageSize]
	clear(image[:100])
	copy(image, "SQLite format 3\x00")
	binary.BigEndian.PutUint16(image[16:], uint16(pageSize))
	image[18], image[19] = 1, 1 // a rollback journal
	binary.BigEndian.PutUint32(image[28:], uint32(pages))
	return c.api.Import(ctx, url(c.machine), name, bytes.NewReader(image))
}

func (c *Client) Drop(name string) error {
	_, err := get("http://" + c.machine + ":8080/?name=" + name)
	return err
}

// Export takes an empty database for a missing one, as the file system does. A failed import leaves one.
func (c *Client) Export(ctx context.Context, name string) ([]byte, error) {
	r, err := c.api.Export(ctx, url(c.machine), name)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	image, err := io.ReadAll(r)
	if err == nil && len(image) == 0 {
		return nil, litefs.ErrDatabaseNotFound
	}
	return image, err
}

func (c *Client) Info(ctx context.Context) (litefs.NodeInfo, error) {
	return c.api.Info(ctx, url(c.machine))
}

// Promote makes the machine the primary.
func (c *Client) Promote(ctx context.Context) error { return c.api.Promote(ctx, url(c.machine)) }
