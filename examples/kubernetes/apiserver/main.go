// Command apiserver is the part of kube-apiserver that serves custom resources, with the same
// storage and watch cache. It has no TLS, authentication or admission: use it only in tests.
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"

	"k8s.io/apiextensions-apiserver/pkg/apiserver"
	"k8s.io/apiextensions-apiserver/pkg/cmd/server/options"
	generated "k8s.io/apiextensions-apiserver/pkg/generated/openapi"
	"k8s.io/apiserver/pkg/endpoints/filters"
	"k8s.io/apiserver/pkg/endpoints/openapi"
	"k8s.io/apiserver/pkg/server"
	"k8s.io/apiserver/pkg/util/notfoundhandler"
	"k8s.io/apiserver/pkg/util/webhook"
	"k8s.io/client-go/rest"
)

func main() {
	listener, err := net.Listen("tcp", ":8080")
	check(err)
	serve(server.SetupSignalContext(), listener, "http://etcd:2379")
}

func serve(ctx context.Context, listener net.Listener, etcdURL string) {
	o := options.NewCustomResourceDefinitionsServerOptions(os.Stdout, os.Stderr)
	etcd := o.RecommendedOptions.Etcd
	etcd.StorageConfig.Transport.ServerList = []string{etcdURL}
	check(o.ServerRunOptions.ComponentGlobalsRegistry.Set())
	check(o.Complete())

	// o.Config would need a kube-apiserver to delegate to, and generate RSA keys at each start.
	generic := server.NewRecommendedConfig(apiserver.Codecs)
	check(o.ServerRunOptions.ApplyTo(&generic.Config))
	check(etcd.ApplyTo(&generic.Config))
	generic.MergedResourceConfig = apiserver.DefaultAPIResourceConfigSource()
	generic.ExternalAddress = fmt.Sprint("127.0.0.1:", listener.Addr().(*net.TCPAddr).Port)
	generic.LoopbackClientConfig = &rest.Config{Host: "http://" + generic.ExternalAddress, QPS: -1}
	generic.OpenAPIV3Config = server.DefaultOpenAPIV3Config(generated.GetOpenAPIDefinitions, openapi.NewDefinitionNamer(apiserver.Scheme))
	generic.SkipOpenAPIInstallation = true
	config := apiserver.Config{GenericConfig: generic, ExtraConfig: apiserver.ExtraConfig{
		CRDRESTOptionsGetter: options.NewCRDRESTOptionsGetter(*etcd, generic.ResourceTransformers, generic.StorageObjectCountTracker),
		ServiceResolver:      webhook.NewDefaultServiceResolver(),
	}}

	// What kube-apiserver adds: discovery, and 503 in place of 404 until the CRDs are loaded.
	delegate := http.NewServeMux()
	s, err := config.Complete().New(server.NewEmptyDelegateWithCustomHandler(delegate))
	check(err)
	delegate.Handle("/apis", s.GenericAPIServer.AggregatedDiscoveryGroupManager)
	delegate.Handle("/", notfoundhandler.New(apiserver.Codecs, filters.NoMuxAndDiscoveryIncompleteKey))

	prepared := s.GenericAPIServer.PrepareRun()
	go func() { check(http.Serve(listener, prepared.Handler)) }()
	check(prepared.RunWithContext(ctx))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
