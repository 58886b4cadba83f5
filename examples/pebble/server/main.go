// Server keeps a set in pebble, and serves it over HTTP. It has several ways to add, remove and read.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

func main() {
	options := &pebble.Options{MemTableSize: 32 << 10, L0CompactionThreshold: 2, LBaseMaxBytes: 4 << 10, MaxManifestFileSize: 1 << 10}
	options.EventListener = &pebble.EventListener{BackgroundError: func(err error) { log.Print("background error: ", err) }}
	options.EnsureDefaults()
	flag.Func("options", "in the format of an OPTIONS file", func(text string) error { return options.Parse(text, nil) })
	flag.Parse()
	db, err := pebble.Open("data", options)
	check("open", err)
	http.HandleFunc("/{op}/{key...}", func(w http.ResponseWriter, r *http.Request) {
		defer func() { // pebble panics to end the process, which net/http would prevent
			if p := recover(); p != nil {
				log.Fatal("pebble panics: ", p)
			}
		}()
		if answer, err := apply(db, r.PathValue("op"), []byte(r.PathValue("key"))); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		} else if _, err := w.Write(answer); err != nil {
			log.Print(err)
		}
	})

	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	listener, err := net.Listen("tcp", ":8080")
	check("listen", err)
	log.Print("listening on 8080")
	var server http.Server
	go func() { log.Print(server.Serve(listener)) }()
	<-stopped.Done()
	check("close", errors.Join(server.Shutdown(context.Background()), db.Close()))
}

func apply(db *pebble.DB, op string, key []byte) ([]byte, error) {
	ctx, temp := context.Background(), fmt.Sprint("temp", rand.Int())
	value, next := fmt.Appendf(nil, "%-600s", key), fmt.Appendf(nil, "%s\x00", key)
	switch op {
	case "set":
		return nil, db.Set(key, value, pebble.Sync)
	case "merge": // concatenates, so a read shows if it is applied twice
		return nil, db.Merge(key, value, pebble.Sync)
	case "large": // bypasses the memtable
		return nil, db.Merge(key, fmt.Appendf(nil, "%-40000s", key), pebble.Sync)
	case "ingest":
		file, err := vfs.Default.Create(temp, vfs.WriteCategoryUnspecified)
		if err != nil {
			return nil, err
		}
		// The second key makes the table overlap others.
		w := sstable.NewWriter(objstorageprovider.NewFileWritable(file), sstable.WriterOptions{TableFormat: db.TableFormat()})
		if err := errors.Join(w.Set(key, value), w.Delete([]byte("z")), w.Close()); err != nil {
			return nil, err
		}
		return nil, db.Ingest(ctx, []string{temp})
	case "delete":
		return nil, db.Delete(key, pebble.Sync)
	case "deleterange":
		return nil, db.DeleteRange(key, next, pebble.Sync)
	case "excise":
		return nil, db.Excise(ctx, pebble.KeyRange{Start: key, End: next})
	case "flush":
		return nil, db.Flush()
	case "compact":
		return nil, db.Compact(ctx, []byte("a"), []byte("z"), true)
	case "ratchet":
		return nil, db.RatchetFormatMajorVersion(pebble.FormatNewest)
	case "scan": // sees writes before they are durable, so it syncs the log
		return scan(db), db.LogData(nil, pebble.Sync)
	case "checkpoint":
		if err := db.Checkpoint(temp, pebble.WithFlushedWAL()); err != nil {
			return nil, err
		}
		copied, err := pebble.Open(temp, &pebble.Options{ReadOnly: true})
		check("open a checkpoint", err)
		return scan(copied), errors.Join(copied.Close(), os.RemoveAll(temp), db.LogData(nil, pebble.Sync))
	}
	return nil, fmt.Errorf("unknown operation %q", op)
}

func scan(db *pebble.DB) (values []byte) {
	iter, err := db.NewIter(nil)
	check("scan", err)
	for iter.First(); iter.Valid(); iter.Next() {
		values = fmt.Appendf(values, "%s ", bytes.TrimSpace(iter.Value()))
	}
	check("scan", iter.Close())
	return values
}

func check(what string, err error) {
	if err != nil {
		log.Fatalf("%s: %v", what, err)
	}
}
