module github.com/ijongo/ijongo/examples/smux

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/xtaci/smux v1.5.58
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
