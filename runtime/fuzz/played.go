package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// exchange is what package cluster and a campaign say to each other about the run in progress.
var exchange struct {
	census  bool
	played  *wire.Played
	steerer Steerer
	shared  *wire.Shared
}

// Census reports whether the run in progress is to record each state that it visits.
func Census() bool { return exchange.census }

// Report adds to the outcome of the run in progress. It is for package cluster.
func Report(p *wire.Played) { exchange.played = p }
