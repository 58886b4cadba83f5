// Server runs transactions on lists and registers in badger, and serves them over HTTP.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/dgraph-io/badger/v4"
)

var (
	detectConflicts = flag.Bool("detect-conflicts", true, "abort a transaction if what it has read has changed")
	removeEmpty     = flag.Bool("remove-empty", false, "remove empty logs, with which badger does not open")
)

// An op is a read, an append or a write.
type op struct{ Kind, Key, Value string }

func main() {
	flag.Parse()
	if *removeEmpty {
		if err := removeEmptyLogs("data"); err != nil {
			log.Fatal(err)
		}
	}
	// The sizes are small, so that a run of seconds flushes, compacts, and uses the value log.
	db, err := badger.Open(badger.DefaultOptions("data").WithSyncWrites(true).WithDetectConflicts(*detectConflicts).
		WithMemTableSize(8 << 10).WithValueThreshold(32).WithValueLogFileSize(1 << 20).WithValueLogMaxEntries(200).
		WithNumLevelZeroTables(2).WithNumCompactors(2).WithBlockCacheSize(1 << 20))
	if err != nil {
		log.Fatal("open: ", err)
	}
	server := &http.Server{Handler: handler{db}}
	listener, err := net.Listen("tcp", ":8080")
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening on 8080")
	go server.Serve(listener)

	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	for stopped.Err() == nil {
		select {
		case <-stopped.Done():
		case <-time.After(time.Second):
			if err := db.RunValueLogGC(0.5); err != nil && err != badger.ErrNoRewrite {
				log.Print("value log GC: ", err)
			}
		}
	}
	if err := errors.Join(server.Shutdown(context.Background()), db.Close()); err != nil {
		log.Fatal("close: ", err)
	}
}

func removeEmptyLogs(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if ext := filepath.Ext(e.Name()); ext != ".mem" && ext != ".vlog" {
			continue
		}
		info, err := e.Info()
		if err == nil && info.Size() == 0 {
			err = os.Remove(filepath.Join(dir, e.Name()))
		}
		if err != nil {
			return err
		}
	}
	return err
}

type handler struct{ db *badger.DB }

// ServeHTTP takes a transaction as JSON, and returns it with the values of its reads.
func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var ops []op
	if err := json.NewDecoder(r.Body).Decode(&ops); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	run := h.db.View
	if slices.ContainsFunc(ops, func(o op) bool { return o.Kind != "read" }) {
		run = h.db.Update
	}
	switch err := run(func(txn *badger.Txn) error { return apply(txn, ops) }); {
	case err == badger.ErrConflict:
		http.Error(w, err.Error(), http.StatusConflict)
	case err != nil:
		http.Error(w, err.Error(), http.StatusInternalServerError)
	default:
		json.NewEncoder(w).Encode(ops)
	}
}

func apply(txn *badger.Txn, ops []op) (err error) {
	for i, o := range ops {
		time.Sleep(time.Millisecond) // so that transactions overlap
		switch o.Kind {
		case "read":
			ops[i].Value, err = get(txn, o.Key)
		case "append":
			var list string
			if list, err = get(txn, o.Key); err == nil {
				err = txn.Set([]byte(o.Key), []byte(strings.TrimSpace(list+" "+o.Value)))
			}
		case "write":
			err = txn.Set([]byte(o.Key), []byte(o.Value))
		default:
			err = fmt.Errorf("unknown operation %q", o.Kind)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func get(txn *badger.Txn, key string) (string, error) {
	item, err := txn.Get([]byte(key))
	if err == badger.ErrKeyNotFound {
		return "", nil
	} else if err != nil {
		return "", err
	}
	value, err := item.ValueCopy(nil)
	return string(value), err
}
