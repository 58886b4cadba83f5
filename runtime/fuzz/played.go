package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// exchange is what package cluster and a campaign say to each other about the run in progress.
var exchange struct {
	shortcut *wire.Shortcut
	census   bool
	played   *wire.Played
	steerer  Steerer
	shared   *wire.Shared
	stop     *wire.Stop
	link     *link
}

// Census reports whether the run in progress is to record each state that it visits.
func Census() bool { return exchange.census }

// Shortcut returns how the run in progress may use snapshots, or nil if it may not.
func Shortcut() *wire.Shortcut { return exchange.shortcut }

// Report adds to the outcome of the run in progress. It is for package cluster.
func Report(p *wire.Played) { exchange.played = p }

// Stop returns where the run in progress is to wait for a debugger, or nil.
func Stop() *wire.Stop { return exchange.stop }

// Stopped tells the campaign that it does.
func Stopped(s wire.Stopped) { exchange.link.send(&wire.Message{Stopped: &s}) }
