module example.com/library

go 1.26.0

require github.com/ijongo/ijongo/runtime v0.0.0
