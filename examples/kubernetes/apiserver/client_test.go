package main

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/ijongo/ijongo/examples/kubernetes/api"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// TestReadYourWrites shows in plain Go, with this API server and etcd, the bugs of
// controller-runtime's client. If a subtest fails, and not for its control, that bug was fixed.
//
// One bug has no scenario, and was found by reading the source. A relist hides a write if another client has
// deleted the object, because observeResourceVersion sees the versions of objects, and not that of the list
// (pkg/client, consistencyhandler.go:259). Reads then block until the next event of the kind.
func TestReadYourWrites(t *testing.T) {
	log.SetLogger(logr.Discard())
	server, ctx := start(t), t.Context()

	t.Run("Unstructured", func(t *testing.T) {
		for _, typed := range []bool{true, false} { // the first is the control
			c, _ := connect(t, server)
			var o client.Object = &unstructured.Unstructured{}
			if typed {
				o = &api.Worker{}
			}
			o.GetObjectKind().SetGroupVersionKind(api.GroupVersion.WithKind("Worker"))
			o.SetNamespace("default")
			o.SetGenerateName("w")
			must(t, client.IgnoreNotFound(get(c, o))) // starts the informer
			must(t, c.Create(ctx, o))
			if err := get(c, o); typed && err != nil || !typed && !apierrors.IsNotFound(err) {
				t.Errorf("Get after Create of %T: %v", o, err)
			}
		}
	})

	t.Run("LastFinalizer", func(t *testing.T) {
		c, _ := connect(t, server)
		w := worker("example.com/a", "example.com/b")
		must(t, c.Create(ctx, w))
		must(t, c.Delete(ctx, w))
		must(t, get(c, w))
		w.Finalizers = w.Finalizers[1:]
		must(t, c.Update(ctx, w))
		if err := get(c, w); err != nil || len(w.Finalizers) != 1 {
			t.Fatalf("control: finalizers %v, %v", w.Finalizers, err)
		}
		w.Finalizers = nil
		must(t, c.Update(ctx, w))
		if err := get(c, w); err != nil || len(w.Finalizers) != 1 {
			t.Errorf("the read is current after all: finalizers %v, %v", w.Finalizers, err)
		}
	})

	t.Run("SecondDelete", func(t *testing.T) {
		for _, twice := range []bool{false, true} { // the first is the control
			c, _ := connect(t, server)
			w := worker()
			must(t, c.Create(ctx, w))
			must(t, get(c, w))
			must(t, c.Delete(ctx, w))
			if twice {
				must(t, client.IgnoreNotFound(c.Delete(ctx, w)))
			}
			if err := get(c, w); !twice && !apierrors.IsNotFound(err) || twice && err != nil {
				t.Errorf("twice %v: Get returns %v", twice, err)
			}
		}
	})

	t.Run("MissedDelete", func(t *testing.T) {
		for _, relist := range []bool{false, true} { // the first is the control
			c, watches := connect(t, server)
			old := worker()
			must(t, c.Create(ctx, old))
			must(t, get(c, old))
			watches.expired.Store(relist)
			must(t, c.Delete(ctx, old))
			next := worker()
			next.Name = old.Name
			must(t, c.Create(ctx, next))
			watches.resume()
			for old.UID != next.UID { // until the cache has both writes
				time.Sleep(lag)
				must(t, client.IgnoreNotFound(get(c, old, client.DisableReadYourWritesConsistency)))
			}
			if err := get(c, next); !relist && err != nil || relist && !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("relist %v: Get returns %v", relist, err)
			}
		}
	})

	t.Run("MissedVersion", func(t *testing.T) {
		for _, relist := range []bool{false, true} { // the first is the control
			c, watches := connect(t, server)
			other, err := client.New(&rest.Config{Host: server}, client.Options{Scheme: api.Scheme()})
			must(t, err)
			w := worker()
			must(t, c.Create(ctx, w))
			must(t, get(c, w))
			watches.expired.Store(relist)
			w.Spec.Version++
			must(t, c.Update(ctx, w))
			must(t, other.Delete(ctx, w))
			watches.resume()
			for get(c, w, client.DisableReadYourWritesConsistency) == nil { // until the cache has both writes
				time.Sleep(lag)
			}
			if err := get(c, w); !relist && !apierrors.IsNotFound(err) || relist && !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("relist %v: Get returns %v", relist, err)
			}
		}
	})
}

func worker(finalizers ...string) *api.Worker {
	return &api.Worker{ObjectMeta: metav1.ObjectMeta{Namespace: "default", GenerateName: "w", Finalizers: finalizers}}
}

func get(c client.Client, o client.Object, options ...client.GetOption) error {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	return c.Get(ctx, client.ObjectKeyFromObject(o), o, options...)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// start runs etcd and the API server, installs the CRDs, and returns the server's URL.
func start(t *testing.T) string {
	server := startServer(t, startEtcd(t))
	crds, err := os.ReadFile("../crds.yaml")
	must(t, err)
	for crd := range strings.SplitSeq(string(crds), "---\n") {
		r, err := http.Post(server+"/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "application/yaml", strings.NewReader(crd))
		must(t, err)
		must(t, r.Body.Close())
		if r.StatusCode != http.StatusCreated {
			t.Fatal(r.Status)
		}
	}
	time.Sleep(6 * time.Second) // creation is slow while a CRD is under five seconds old
	return server
}

// connect returns a client that reads its writes from a cache.
func connect(t *testing.T, server string) (client.Client, *watches) {
	w := &watches{}
	config := &rest.Config{Host: server, QPS: -1, Transport: w}
	informers, err := cache.New(config, cache.Options{Scheme: api.Scheme()})
	must(t, err)
	go func() { check(informers.Start(t.Context())) }()
	informers.WaitForCacheSync(t.Context())
	c, err := client.New(config, client.Options{Scheme: api.Scheme(),
		Cache: &client.CacheOptions{Reader: informers, Unstructured: true, EnableReadYourWritesConsistency: new(true)}})
	must(t, err)
	return c, w
}

const lag = 400 * time.Millisecond

// watches is a transport that delays the events of watches. While expired is set, a watch
// gets in their place the error that a restarted API server sends, and the informer lists again.
type watches struct{ expired atomic.Bool }

const gone = `{"type": "ERROR", "object": {"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Expired", "code": 410}}`

func (w *watches) resume() {
	time.Sleep(2 * lag)
	w.expired.Store(false)
}

func (w *watches) RoundTrip(request *http.Request) (*http.Response, error) {
	r, err := http.DefaultTransport.RoundTrip(request)
	if err == nil && request.URL.Query().Has("watch") {
		r.Body = &events{ReadCloser: r.Body, watches: w, lines: bufio.NewReader(r.Body)}
	}
	return r, err
}

type events struct {
	io.ReadCloser
	*watches
	lines *bufio.Reader
	next  strings.Reader
}

func (e *events) Read(p []byte) (int, error) {
	if e.next.Len() == 0 {
		line, err := e.lines.ReadString('\n')
		if err != nil {
			return 0, err
		}
		if e.expired.Load() {
			line = gone
		}
		time.Sleep(lag)
		e.next.Reset(line)
	}
	return e.next.Read(p)
}
