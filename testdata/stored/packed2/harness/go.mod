module example.com/gossip/ijongo-harness

go 1.26.0

replace example.com/gossip => ..

require (
	example.com/gossip v0.0.0-00010101000000-000000000000
	github.com/ijongo v0.0.0
	github.com/ijongo/ijongo/runtime v0.0.0-20270103043254-946e989e0d1a
)

replace github.com/ijongo/ijongo/runtime => ./_ijongo

replace github.com/ijongo => ./_ijongo/api

replace github.com/ijongo/ijongo/linearizable => ./_ijongo/linearizable
