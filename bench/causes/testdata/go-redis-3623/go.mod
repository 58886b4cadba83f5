module example.com/redis2

go 1.26.0

require (
	github.com/alicebob/miniredis/v2 v2.35.0
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/redis/go-redis/v9 v9.17.1
)

require (
	github.com/cespare/xxhash/v2 v2.3.0 // indirect
	github.com/dgryski/go-rendezvous v0.0.0-20200823014737-9f7001d12a5f // indirect
	github.com/yuin/gopher-lua v1.1.1 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../../../runtime
