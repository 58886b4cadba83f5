module github.com/ijongo/ijongo/examples/dtls

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/pion/dtls/v4 v4.0.5
	github.com/pion/logging v0.2.4
	github.com/pion/transport/v5 v5.1.8
)

require (
	golang.org/x/crypto v0.48.0 // indirect
	golang.org/x/sys v0.41.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
