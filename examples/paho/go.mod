module github.com/ijongo/ijongo/examples/paho

go 1.27.0

require (
	github.com/eclipse/paho.golang v0.24.0
	github.com/ijongo/ijongo/runtime v0.0.0
	github.com/mochi-mqtt/server/v2 v2.7.9
)

require (
	github.com/gorilla/websocket v1.5.3 // indirect
	github.com/rs/xid v1.4.0 // indirect
	golang.org/x/net v0.58.0 // indirect
	gopkg.in/yaml.v3 v3.0.1 // indirect
)

replace github.com/ijongo/ijongo/runtime => ../../runtime
