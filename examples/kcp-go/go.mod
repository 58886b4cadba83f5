module github.com/ijongo/ijongo/examples/kcp-go

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/xtaci/kcp-go/v5 v5.7.14
)

require (
	github.com/emmansun/gmsm v0.45.6 // indirect
	github.com/juju/ratelimit v1.0.2 // indirect
	github.com/klauspost/cpuid/v2 v2.4.2 // indirect
	github.com/klauspost/reedsolomon v1.14.2 // indirect
	github.com/kr/pretty v0.3.1 // indirect
	github.com/pion/transport/v5 v5.1.7 // indirect
	github.com/pkg/errors v0.9.1 // indirect
	github.com/puzpuzpuz/xsync/v4 v4.5.2 // indirect
	github.com/xtaci/xlib-go v1.0.9 // indirect
	golang.org/x/crypto v0.62.0 // indirect
	golang.org/x/net v0.65.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
