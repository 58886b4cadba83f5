module example.com/pbkv/ijongo-harness

go 1.26.0

tool example.com/pbkv/cmd/pbkv

replace example.com/pbkv => ..

require github.com/ijongo/ijongo/runtime v0.0.0

require example.com/pbkv v0.0.0-00010101000000-000000000000 // indirect

replace github.com/ijongo/ijongo/runtime => ../../../../../runtime
