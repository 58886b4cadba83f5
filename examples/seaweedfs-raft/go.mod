module github.com/ijongo/ijongo/examples/seaweedfs-raft

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/seaweedfs/raft v1.2.4
	golang.org/x/sys v0.30.0
)

require (
	golang.org/x/net v0.35.0 // indirect
	golang.org/x/text v0.22.0 // indirect
	google.golang.org/genproto/googleapis/rpc v0.0.0-20250218202821-56aae31c358a // indirect
	google.golang.org/grpc v1.72.2 // indirect
	google.golang.org/protobuf v1.36.5 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime

// In a workspace this version and genproto/googleapis/rpc both provide a package that gRPC imports.
exclude google.golang.org/genproto v0.0.0-20200526211855-cb27e3aa2013
