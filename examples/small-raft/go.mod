module github.com/ijongo/ijongo/examples/small-raft

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	go.etcd.io/etcd/raft/v3 v3.5.35
)

require (
	github.com/gogo/protobuf v1.3.2 // indirect
	github.com/golang/protobuf v1.5.4 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
