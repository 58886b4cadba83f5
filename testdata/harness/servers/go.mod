module example.com/servers

go 1.27

require github.com/ijongo/ijongo/runtime v0.0.0
