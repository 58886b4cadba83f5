package kubernetes

import (
	"context"
	"log"
	"log/slog"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/ijongo/ijongo/examples/kubernetes/api"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
)

func init() { ctrllog.SetLogger(logr.FromSlogHandler(slog.Default().Handler())) }

// FuzzClient tests controller-runtime's client, without a controller. One client makes all
// writes, so its lists must be current, whether they are live or read its writes from a cache.
func FuzzClient(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		controlPlane(c)
		live := c.Choose("reads", "read-your-writes", "live") == "live"
		s := &set{unstructured: c.ChooseBool("unstructured"), finalizer: c.ChooseBool("finalizer")}
		c.Setup(func() error { return s.connect(context.Background(), &rest.Config{Host: server, QPS: -1}, live) })
		options := workload.Options{Machines: []string{"api"}, Pause: 300 * time.Millisecond}
		workload.Set{Add: s.add, Remove: s.remove, Read: s.read, Options: options}.Attach(c)
	})
}

// A set has a Worker for each value.
type set struct {
	client.Client
	unstructured bool // objects are not typed
	finalizer    bool // they have one, which is removed after Delete
	uids         map[string]types.UID
}

const patience = 3 * time.Second

var noFinalizers = client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": null}}`))

func (s *set) connect(ctx context.Context, config *rest.Config, live bool) (err error) {
	options := client.Options{Scheme: api.Scheme()}
	if !live {
		informers, err := cache.New(config, cache.Options{Scheme: options.Scheme})
		if err != nil {
			return err
		}
		go func() {
			if err := informers.Start(ctx); err != nil {
				log.Fatal(err)
			}
		}()
		informers.WaitForCacheSync(ctx)
		options.Cache = &client.CacheOptions{Reader: informers, Unstructured: true, EnableReadYourWritesConsistency: new(true)}
	}
	s.uids = map[string]types.UID{}
	s.Client, err = client.New(config, options)
	return err
}

func (s *set) object(name string) client.Object {
	var o client.Object = &api.Worker{}
	if s.unstructured {
		o = &unstructured.Unstructured{}
	}
	o.GetObjectKind().SetGroupVersionKind(api.GroupVersion.WithKind("Worker"))
	o.SetNamespace("default")
	o.SetName(name)
	return o
}

func (s *set) add(_, name string) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	o := s.object(name)
	if s.finalizer {
		o.SetFinalizers([]string{"example.com/cleanup"})
	}
	err := s.Create(ctx, o)
	s.uids[name] = o.GetUID()
	return err
}

// remove leaves NotFound an error: reads wait only for writes that have succeeded.
func (s *set) remove(_, name string) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	o := s.object(name)
	o.SetUID(s.uids[name])
	if err := s.Delete(ctx, o); err != nil || !s.finalizer {
		return err
	}
	return s.Patch(ctx, s.object(name), noFinalizers)
}

func (s *set) read(string) (names []string, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	var list client.ObjectList = &api.WorkerList{}
	if s.unstructured {
		list = &unstructured.UnstructuredList{}
	}
	list.GetObjectKind().SetGroupVersionKind(api.GroupVersion.WithKind("WorkerList"))
	if err := s.List(ctx, list); err != nil {
		return nil, err
	}
	err = meta.EachListItem(list, func(o runtime.Object) error {
		names = append(names, o.(client.Object).GetName())
		return nil
	})
	return names, err
}
