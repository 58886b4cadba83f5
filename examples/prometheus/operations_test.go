package prometheus

import (
	"context"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"math"
	"math/rand"
	"net/http"
	"os/signal"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/tsdb"
	"github.com/prometheus/prometheus/tsdb/chunkenc"
)

// FuzzOperations adds deletes, the cleaning of tombstones, merges of blocks, shutdowns, disk faults and options.
func FuzzOperations(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		o := tsdb.DefaultOptions()
		o.MinBlockDuration = int64(c.ChooseInt("block", 1, 7200)) * second
		o.MaxBlockDuration, o.RetentionDuration, o.OutOfOrderCapMax, o.SamplesPerChunk = 9*o.MinBlockDuration, 0, 4, 4
		o.StripeSize, o.WALSegmentSize, o.HeadChunksWriteBufferSize, o.MaxBlockChunkSegmentSize = 16, 32<<10, 64<<10, 64<<10
		o.BlockReloadInterval, o.EnableMemorySnapshotOnShutdown = time.Second, c.ChooseBool("snapshot")
		c.Machine("a", func() { operate(o) })
		c.Ready("listening on")
		c.Faults = cluster.Kill | cluster.Pause | cluster.Stop // a commit is not synced
		if c.ChooseBool("diskfaults") {
			c.Faults |= cluster.Disk
		}
		samples := map[string]string{}
		set := workload.Set{
			Add: func(m, v string) error {
				t := time.Now().UnixMicro()
				if o.OutOfOrderTimeWindow > 0 && rand.Intn(2) == 0 {
					t -= rand.Int63n(3 * second)
				}
				samples[v] = fmt.Sprintf("%s/%d/%d", v, t, int(rand.ExpFloat64()*2))
				_, err := do("PUT", m, samples[v])
				return err
			},
			Read:    func(m string) ([]string, error) { return do("GET", m, "") },
			Options: workload.Options{Writers: 1, Readers: 1, Pause: 50 * time.Millisecond},
		}
		switch c.Choose("writes", "appends", "deletes", "unordered") {
		case "deletes":
			set.Remove = func(m, v string) error { _, err := do("DELETE", m, samples[v]); return err }
			c.Move("clean", func(call cluster.Call) error { _, err := do("POST", call.Machine, ""); return err })
		case "unordered":
			o.OutOfOrderTimeWindow = 60 * second
		}
		set.Attach(c)
	})
}

// operate serves a database until SIGTERM.
func operate(o *tsdb.Options) {
	stopping, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	db, err := tsdb.Open("data", slog.Default(), nil, o, nil)
	if err != nil {
		log.Fatal(err)
	}
	var appending sync.Mutex // Commit may drop a sample that another appender has overtaken
	serve := func(r *http.Request) (out []byte, err error) {
		ctx := context.Background()
		switch r.Method {
		case "POST":
			return nil, db.CleanTombstones()
		case "GET":
			q, err := db.Querier(math.MinInt64, math.MaxInt64)
			if err != nil {
				return nil, err
			}
			set := q.Select(ctx, true, nil, labels.MustNewMatcher(labels.MatchNotEqual, "s", ""))
			for err == nil && set.Next() {
				it := set.At().Iterator(nil)
				for it.Next() != chunkenc.ValNone {
					_, v := it.At()
					out = fmt.Appendf(out, "v%d ", int(v))
				}
				err = it.Err()
			}
			return out, errors.Join(err, set.Err(), q.Close())
		}
		var v, t int64
		var series string
		if _, err := fmt.Sscanf(r.URL.Path, "/v%d/%d/%s", &v, &t, &series); err != nil {
			return nil, err
		}
		if r.Method == "DELETE" {
			return nil, db.Delete(ctx, t, t, labels.MustNewMatcher(labels.MatchEqual, "s", series))
		}
		appending.Lock()
		defer appending.Unlock()
		a := db.Appender(ctx)
		ref, err := a.Append(0, labels.FromStrings("s", series), t, float64(v))
		if err != nil {
			return nil, errors.Join(err, a.Rollback())
		}
		log.Printf("v%d is in series %s (ref %d) at %d", v, series, ref, t)
		return nil, a.Commit()
	}
	s := http.Server{Addr: ":8080", Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if out, err := serve(r); err != nil {
			http.Error(w, err.Error(), 500)
		} else {
			w.Write(out)
		}
	})}
	log.Print("listening on 8080")
	go func() { log.Print(s.ListenAndServe()) }()
	<-stopping.Done()
	if err := errors.Join(s.Shutdown(context.Background()), db.Close()); err != nil {
		log.Fatal(err)
	}
}
