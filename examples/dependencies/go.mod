module github.com/ijongo/ijongo/examples/dependencies

go 1.27.0

require (
	github.com/alicebob/miniredis/v2 v2.41.0
	github.com/gomodule/redigo v1.9.3
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/johannesboyne/gofakes3 v1.4.0
	github.com/rhnvrm/simples3 v0.11.1
	github.com/twmb/franz-go v1.22.6
	github.com/twmb/franz-go/pkg/kfake v0.0.0-20260918054303-01f206a7e32c
)

require (
	github.com/klauspost/compress v1.21.0 // indirect
	github.com/pierrec/lz4/v4 v4.2.1 // indirect
	github.com/ryszard/goskiplist v0.0.0-20150312221310-2dfbae5fcf46 // indirect
	github.com/twmb/franz-go/pkg/kmsg v1.15.3 // indirect
	github.com/yuin/gopher-lua v1.1.1 // indirect
	go.shabbyrobe.org/gocovmerge v0.0.0-20230507111327-fa4f82cfbf4d // indirect
	golang.org/x/tools v0.8.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
