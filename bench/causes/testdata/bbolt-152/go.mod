module example.com/bolt

go 1.26.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	go.etcd.io/bbolt v1.3.2
)

require golang.org/x/sys v0.51.0 // indirect

replace github.com/ijongo/ijongo/runtime => ../../../../runtime
