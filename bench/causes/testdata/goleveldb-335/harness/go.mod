module example.com/ldb/ijongo-harness

go 1.26.8

tool example.com/ldb/cmd/kv

replace example.com/ldb => ..

require github.com/ijongo/ijongo/runtime v0.0.0

require (
	example.com/ldb v0.0.0-00010101000000-000000000000 // indirect
	github.com/golang/snappy v0.0.0-20180518054509-2e65f85255db // indirect
	github.com/syndtr/goleveldb v1.0.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../../../../runtime
