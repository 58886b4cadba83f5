// Command controller gives each App one Worker of its version. It knows nothing of ijongo.
package main

import (
	"context"
	"flag"
	"log"
	"log/slog"
	"time"

	"github.com/go-logr/logr"
	"github.com/ijongo/ijongo/examples/kubernetes/api"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var (
	server = flag.String("server", "", "the URL of the API server")
	names  = flag.String("names", "fixed", "the names of workers: fixed, or generated, which is a bug")
	reads  = flag.String("reads", "cached", "cached, or read-your-writes")
)

func main() {
	flag.Parse()
	ctrl.SetLogger(logr.FromSlogHandler(slog.Default().Handler()))
	config := &rest.Config{Host: *server, QPS: -1}
	config.ContentType = "application/json" // Lease is a custom resource here, and those have no protobuf
	manager, err := ctrl.NewManager(config, ctrl.Options{
		Scheme: api.Scheme(),
		Client: client.Options{Cache: &client.CacheOptions{EnableReadYourWritesConsistency: new(*reads == "read-your-writes")}},

		LeaderElection:                true,
		LeaderElectionID:              "apps",
		LeaderElectionNamespace:       "default",
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 new(6 * time.Second),
		RenewDeadline:                 new(5 * time.Second),
		RetryPeriod:                   new(time.Second),
	})
	if err != nil {
		log.Fatal(err)
	}
	if err := ctrl.NewControllerManagedBy(manager).For(&api.App{}).Owns(&api.Worker{}).Complete(reconciler{manager.GetClient()}); err != nil {
		log.Fatal(err)
	}
	if err := manager.Start(ctrl.SetupSignalHandler()); err != nil {
		log.Fatal(err)
	}
}

type reconciler struct{ client.Client }

func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	var app api.App
	if err := r.Get(ctx, request.NamespacedName, &app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	worker, err := r.ensureWorker(ctx, &app)
	if err != nil || app.Status.Worker == worker.UID {
		return ctrl.Result{}, err
	}
	patch := client.MergeFrom(app.DeepCopyObject().(*api.App))
	app.Status.Worker = worker.UID
	return ctrl.Result{}, r.Status().Patch(ctx, &app, patch)
}

// ensureWorker returns the app's worker, which it creates or replaces if necessary.
func (r reconciler) ensureWorker(ctx context.Context, app *api.App) (*api.Worker, error) {
	labels := client.MatchingLabels{"app": app.Name}
	var workers api.WorkerList
	if err := r.List(ctx, &workers, client.InNamespace(app.Namespace), labels); err != nil {
		return nil, err
	}
	for _, w := range workers.Items {
		if w.Spec == app.Spec {
			return &w, nil
		}
		if err := r.Delete(ctx, &w, client.Preconditions{UID: &w.UID}); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
	}

	w := &api.Worker{ObjectMeta: ctrl.ObjectMeta{Namespace: app.Namespace, Labels: labels}, Spec: app.Spec}
	if *names == "generated" {
		w.GenerateName = app.Name + "-" // the planted bug: the list is from a cache, which may lack the last worker
	} else {
		w.Name = app.Name // the API server refuses a second one
	}
	if err := ctrl.SetControllerReference(app, w, r.Scheme()); err != nil {
		return nil, err
	}
	return w, r.Create(ctx, w)
}
