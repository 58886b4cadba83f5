module github.com/ijongo/ijongo/examples/yamux

go 1.27.0

require (
	github.com/hashicorp/yamux v0.1.2
	github.com/ijongo/ijongo/runtime v0.0.0
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
