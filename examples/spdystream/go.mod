module github.com/ijongo/ijongo/examples/spdystream

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/moby/spdystream v0.5.1
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
