// The path lets the test import internal packages of the runtime, which itself may not require golang.org/x/net.
module github.com/ijongo/ijongo/runtime/conns

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	golang.org/x/net v0.62.0
)

replace github.com/ijongo/ijongo/runtime => ../../../../runtime
