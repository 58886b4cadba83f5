package main

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/embed"
	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	"k8s.io/apiextensions-apiserver/pkg/client/clientset/clientset"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
)

// TestNotEstablished starts an API server with a CRD as a crash leaves it between two writes: its
// names are accepted, and it is not yet established. It stays so until something updates it.
// If this fails, and not for a control, the API server was fixed.
func TestNotEstablished(t *testing.T) {
	const crd = `{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
		"metadata": {"name": "things.%[1]s", "uid": "%[1]s", "generation": 1},
		"spec": {"group": "%[1]s", "scope": "Cluster", "names": {"kind": "Thing", "plural": "things"},
			"versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]},
		"status": {%[2]s}}`
	const accepted = `"acceptedNames": {"kind": "Thing", "listKind": "ThingList", "plural": "things", "singular": "thing"},
		"conditions": [
			{"type": "NamesAccepted", "status": "True", "reason": "NoConflicts", "message": "no conflicts found"},
			{"type": "Established", "status": "False", "reason": "Installing", "message": "the initial names have been accepted"}]`
	etcd := startEtcd(t)
	for group, status := range map[string]string{"new.example": "", "accepted.example": accepted} {
		key := "/registry/apiextensions.kubernetes.io/apiextensions.k8s.io/customresourcedefinitions/things." + group
		_, err := etcd.Server.Put(t.Context(), &etcdserverpb.PutRequest{Key: []byte(key), Value: fmt.Appendf(nil, crd, group, status)})
		must(t, err)
	}
	crds := clientset.NewForConfigOrDie(&rest.Config{Host: startServer(t, etcd)}).ApiextensionsV1().CustomResourceDefinitions()
	established := func(name string) bool {
		for range 15 {
			time.Sleep(time.Second)
			crd, err := crds.Get(t.Context(), name, metav1.GetOptions{})
			must(t, err)
			if apihelpers.IsCRDConditionTrue(crd, "Established") {
				return true
			}
		}
		return false
	}

	if !established("things.new.example") {
		t.Fatal("control: a CRD without a status is not established")
	}
	if established("things.accepted.example") {
		t.Fatal("the CRD is established after all")
	}
	_, err := crds.Patch(t.Context(), "things.accepted.example", types.MergePatchType, []byte(`{"metadata": {"labels": {"a": "b"}}}`), metav1.PatchOptions{})
	must(t, err)
	if !established("things.accepted.example") {
		t.Fatal("control: an update does not establish the CRD")
	}
}

// startEtcd runs etcd until the test ends.
func startEtcd(t *testing.T) *embed.Etcd {
	config := embed.NewConfig()
	config.Dir, config.LogLevel, config.UnsafeNoFsync = t.TempDir(), "fatal", true
	config.ListenPeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	config.ListenClientUrls = config.ListenPeerUrls
	etcd, err := embed.StartEtcd(config)
	must(t, err)
	t.Cleanup(etcd.Server.HardStop)
	<-etcd.Server.ReadyNotify()
	return etcd
}

// startServer runs an API server until the process ends, and returns its URL.
func startServer(t *testing.T, etcd *embed.Etcd) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	go serve(context.Background(), listener, "http://"+etcd.Clients[0].Addr().String())
	return "http://" + listener.Addr().String()
}
