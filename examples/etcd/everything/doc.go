// Package everything tests what etcd documents, with one harness that is aimed at no bug.
//
// It was written from the API reference, the page of API guarantees and the operations guide, and
// is frozen, since a benchmark measures how many real bugs it finds. Change it only to remove a false
// alarm or to compile.
//
// Every request and response of every client passes through gRPC interceptors, which check it against
// a model. So the checks hold whatever the search calls. An operator carries out the procedures that take
// more than one call.
//
// # Other releases
//
// This command tests v3.7.5, and goes past what has been found there:
//
//	ijongo fuzz -timeout 5m -keep-going -known 'corrupt|v3compactor|a progress notification|consistent_index' \
//		-with go.etcd.io/etcd/server/v3@v3.7.5 -with go.etcd.io/etcd/client/v3@v3.7.5 \
//		-with go.etcd.io/etcd/api/v3@v3.7.5 ./examples/etcd/everything
//
// A run goes on after a known failure, which may then fail other checks of watches or leases (model-labelled). Look
// for "known:" in the timeline.
//
// # Limitations
//
// There is no TLS, proxy, upgrade or restore from a backup. The responses of the lock and election
// services and of RangeStream are not checked.
package everything
