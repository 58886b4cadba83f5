// Server serves a pogreb database over HTTP, and syncs after every write.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"net"
	"net/http"
	"os/signal"
	"reflect"
	"sync"
	"syscall"

	"github.com/akrylysov/pogreb"
	"github.com/akrylysov/pogreb/fs"
)

func main() {
	options := &pogreb.Options{BackgroundSyncInterval: -1}
	flag.DurationVar(&options.BackgroundCompactionInterval, "compact", 0, "time between compactions")
	files := flag.String("fs", "mmap", "how to read files: mmap or os")
	segment := flag.Uint("segment", 0, "size of a segment, in place of 4 GiB")
	flag.Parse()
	if *files == "os" {
		options.FileSystem = fs.OS
	}
	// These sizes are unexported. With the defaults, no run of seconds rotates or compacts a segment.
	for name, size := range map[string]uint{"maxSegmentSize": *segment, "compactionMinSegmentSize": 1024} {
		*(*uint32)(reflect.ValueOf(options).Elem().FieldByName(name).Addr().UnsafePointer()) = uint32(size)
	}
	db, err := pogreb.Open("data", options)
	if err != nil {
		log.Fatal("open: ", err)
	}
	var scan sync.RWMutex // pogreb does not say what an iterator sees of concurrent writes
	handle := func(pattern string, lock sync.Locker, do func(key, value []byte) ([]byte, error)) {
		http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			lock.Lock()
			answer, err := do([]byte(r.PathValue("key")), []byte(r.PathValue("value")))
			lock.Unlock()
			if err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
			} else if _, err := w.Write(answer); err != nil {
				log.Print(err)
			}
		})
	}
	handle("/get/{key}", scan.RLocker(), func(key, _ []byte) ([]byte, error) { return db.Get(key) })
	handle("/put/{key}/{value}", scan.RLocker(), func(key, value []byte) ([]byte, error) { return nil, db.Put(key, value) })
	handle("/delete/{key}", scan.RLocker(), func(key, _ []byte) ([]byte, error) { return nil, db.Delete(key) })
	handle("/compact", scan.RLocker(), func(_, _ []byte) ([]byte, error) { _, err := db.Compact(); return nil, err })
	handle("/keys", &scan, func(_, _ []byte) (keys []byte, _ error) {
		for items := db.Items(); ; {
			key, _, err := items.Next()
			if err == pogreb.ErrIterationDone {
				return keys, nil
			} else if err != nil {
				return nil, err
			}
			keys = append(append(keys, key...), ' ')
		}
	})

	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	listener, err := net.Listen("tcp", ":8080")
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening on 8080")
	var server http.Server
	go func() { log.Print(server.Serve(listener)) }()
	<-stopped.Done()
	if err := errors.Join(server.Shutdown(context.Background()), db.Close()); err != nil {
		log.Fatal("close: ", err)
	}
}
