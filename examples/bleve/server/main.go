// Server serves a bleve index with safe batches over HTTP.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"

	"github.com/blevesearch/bleve/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
)

func main() {
	config := map[string]any{"asyncErrorCallbackName": "log"}
	flag.Func("config", "options of scorch, as JSON", func(text string) error { return json.Unmarshal([]byte(text), &config) })
	syncNew := flag.Bool("sync-new", false, "sync the disk after creating the index")
	flag.Parse()
	scorch.RegistryAsyncErrorCallbacks["log"] = func(err error, _ string) { log.Print(err) }
	// bleve does not say that New is atomic, so the index gets its name afterwards.
	if _, err := os.Stat("data"); errors.Is(err, os.ErrNotExist) {
		check("create", os.RemoveAll("new"))
		index, err := bleve.NewUsing("new", bleve.NewIndexMapping(), scorch.Name, scorch.Name, maps.Clone(config))
		check("create", err)
		check("create", index.Close())
		if *syncNew {
			syscall.Sync()
		}
		check("create", os.Rename("new", "data"))
	}
	index, err := bleve.OpenUsing("data", config)
	check("open", err)
	engine, err := index.Advanced()
	check("open", err)

	handle("/index/{id}", func(id string) (string, error) { return "", index.Index(id, map[string]string{"kind": "member"}) })
	handle("/delete/{id}", func(id string) (string, error) { return "", index.Delete(id) })
	handle("/merge", func(string) (string, error) { return "", engine.(*scorch.Scorch).ForceMerge(context.Background(), nil) })
	for pattern, read := range map[string]func(bleve.Index) (string, error){"/search": search, "/copy": searchCopy} {
		handle(pattern, func(string) (string, error) {
			ids, err := read(index)
			// A search sees batches before they are durable. An empty one waits for them.
			return ids, errors.Join(err, index.Batch(index.NewBatch()))
		})
	}

	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	listener, err := net.Listen("tcp", ":8080")
	check("listen", err)
	log.Print("listening on 8080")
	go func() { log.Fatal(http.Serve(listener, nil)) }()
	<-stopped.Done()
	check("close", index.Close())
}

func search(index bleve.Index) (ids string, _ error) {
	result, err := index.Search(bleve.NewSearchRequestOptions(bleve.NewTermQuery("member"), 10000, 0, false))
	if err != nil {
		return "", err
	}
	for _, hit := range result.Hits {
		ids += hit.ID + " "
	}
	return ids, nil
}

func searchCopy(index bleve.Index) (string, error) {
	dir, err := os.MkdirTemp(".", "copy")
	if err != nil {
		return "", err
	}
	if err := index.(bleve.IndexCopyable).CopyTo(bleve.FileSystemDirectory(dir)); err != nil {
		return "", err
	}
	copied, err := bleve.OpenUsing(dir, map[string]any{"read_only": true})
	check("open a copy", err)
	ids, err := search(copied)
	return ids, errors.Join(err, copied.Close(), os.RemoveAll(dir))
}

func handle(pattern string, do func(id string) (string, error)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if answer, err := do(r.PathValue("id")); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		} else if _, err := io.WriteString(w, answer); err != nil {
			log.Print(err)
		}
	})
}

func check(what string, err error) {
	if err != nil {
		log.Fatalf("%s: %q", what, err)
	}
}
