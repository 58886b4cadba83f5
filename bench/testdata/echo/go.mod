module example.com/echo

go 1.27.0

require github.com/ijongo/ijongo/runtime v0.0.0

replace github.com/ijongo/ijongo/runtime => ../../../runtime
