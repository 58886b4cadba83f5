// Package kubernetes tests a controller against a real API server and etcd, on simulated machines.
package kubernetes

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/ijongo/ijongo/examples/kubernetes/api"
	"github.com/ijongo/ijongo/runtime/cluster"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var apps = []string{"db", "web"}

func FuzzController(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		controlPlane(c)
		c.Recovery = 6 * time.Minute // after a crash, the API server may take five to establish a CRD
		names, reads := c.Option("names", "fixed", "generated"), c.Option("reads", "cached", "read-your-writes")
		for _, name := range []string{"a", "b"} {
			c.Program(name, "github.com/ijongo/ijongo/examples/kubernetes/controller", "-server", server, "-names", names, "-reads", reads)
			c.MayExitOn(name) // if it loses its lease
		}

		u := &user{c: c}
		c.Setup(u.setUp)
		c.Client(func() {
			time.Sleep(500 * time.Millisecond)
			if err := u.deploy(apps[rand.IntN(len(apps))]); err != nil {
				fmt.Println(err)
			}
		})
		app := cluster.OneOf("app", apps...)
		deploy := c.Move("deploy", func(call cluster.Call) error { return u.deploy(call.Text("app")) }, app)
		deploy.Background, deploy.Machines = true, []string{"api"}
		c.Move("evict", func(call cluster.Call) error { return u.evict(call.Text("app")) }, app).Machines = deploy.Machines
		c.Finally("every app has a worker of its version", u.converged)
	})
}

// A user talks to the API server, without a cache.
type user struct {
	client.Client
	c       *cluster.Cluster
	version int
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "default", Name: name} }

func (u *user) setUp() (err error) {
	u.Client, err = client.New(&rest.Config{Host: server, QPS: -1, Timeout: 3 * time.Second}, client.Options{Scheme: api.Scheme()})
	if err != nil {
		return err
	}
	for _, name := range apps {
		if err := u.Create(context.Background(), &api.App{ObjectMeta: named(name)}); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return nil
}

// deploy checks an app's workers, and gives it a new version.
func (u *user) deploy(name string) error {
	if _, err := u.workers(name); err != nil {
		return err
	}
	u.version++
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec": {"version": %d}}`, u.version))
	return u.Patch(context.Background(), &api.App{ObjectMeta: named(name)}, patch)
}

func (u *user) evict(name string) error {
	return u.DeleteAllOf(context.Background(), &api.Worker{}, client.InNamespace("default"), client.MatchingLabels{"app": name})
}

// workers returns those of an app, and fails the run if there are several.
func (u *user) workers(name string) ([]api.Worker, error) {
	var list api.WorkerList
	err := u.List(context.Background(), &list, client.MatchingLabels{"app": name})
	if len(list.Items) > 1 {
		u.c.Violated("an app has at most one worker", "%s has %s and %s", name, list.Items[0].Name, list.Items[1].Name)
	}
	return list.Items, err
}

func (u *user) converged() error {
	for _, name := range apps {
		var app api.App
		if err := u.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: name}, &app); err != nil {
			return err
		}
		switch workers, err := u.workers(name); {
		case err != nil:
			return err
		case len(workers) == 0:
			return fmt.Errorf("%s has no worker", name)
		case workers[0].Spec != app.Spec:
			return fmt.Errorf("%s has version %d, and its worker %d", name, app.Spec.Version, workers[0].Spec.Version)
		case workers[0].UID != app.Status.Worker:
			return fmt.Errorf("the status of %s names another worker", name)
		}
	}
	return nil
}
