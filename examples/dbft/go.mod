module github.com/ijongo/ijongo/examples/dbft

go 1.27.0

require (
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/nspcc-dev/dbft v0.4.0
)

require (
	go.uber.org/multierr v1.10.0 // indirect
	go.uber.org/zap v1.27.0 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
