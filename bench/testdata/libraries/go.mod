module example.com/nodes

go 1.26.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/nspcc-dev/dbft v0.4.0
	go.etcd.io/raft/v3 v3.7.0
	google.golang.org/protobuf v1.36.12
)

require (
	go.uber.org/multierr v1.10.0 // indirect
	go.uber.org/zap v1.27.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../../runtime
