module github.com/ijongo/ijongo/examples/sctp

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/pion/logging v0.2.4
	github.com/pion/sctp v1.12.4
)

require (
	github.com/pion/randutil v0.1.0 // indirect
	github.com/pion/transport/v5 v5.1.7 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
