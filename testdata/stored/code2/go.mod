module example.com/ids

go 1.26

require github.com/ijongo/ijongo/runtime v0.0.0
