module github.com/ijongo/ijongo/examples/pogreb

go 1.27.0

require (
	github.com/akrylysov/pogreb v0.10.2
	github.com/ijongo/ijongo/runtime v0.0.0
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
