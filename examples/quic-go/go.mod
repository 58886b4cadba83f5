module github.com/ijongo/ijongo/examples/quic-go

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/quic-go/quic-go v0.66.0
)

require (
	golang.org/x/crypto v0.54.0 // indirect
	golang.org/x/net v0.56.0 // indirect
	golang.org/x/sys v0.47.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
