package repro

import (
	"crypto/sha256"
	"encoding/binary"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Digest returns the number for the line "digest" of a scenario that has made the run p, or 0 if the
// build is not known. It changes with the binaries, with the variables that they get, and with any line of the
// scenario that takes part in the run. While it stays the same, so must the run.
func Digest(s *scenario.Scenario, p *wire.Played) uint64 {
	if p == nil || p.Build == "" {
		return 0
	}
	played := scenario.Scenario{
		Test: s.Test, Seed: s.Seed, Date: s.Date, Think: s.Think, Until: s.Until, Timeout: s.Timeout, Watch: s.Watch,
		NearSteps: s.NearSteps, Sticky: s.Sticky, QuietOutages: s.QuietOutages, Views: s.Views, Set: s.Set, Steps: s.Steps, Limit: s.Limit,
		Ready: s.Ready,
	}
	sum := sha256.Sum256(append(played.Format(), p.Build...))
	return binary.BigEndian.Uint64(sum[:])
}

// Departure says why the run of a scenario with its own seed is not the one that it has recorded, although
// nothing has changed that ijongo knows of. It returns "" if it is that run, or if something has changed.
func Departure(s *scenario.Scenario, o wire.Outcome) string {
	if s.Digest == 0 || s.Digest != Digest(s, o.Played) {
		return ""
	}
	const same, most = "the binary and the steps are the recorded ones, but ", 5
	var differs, otherwise string
	switch p := o.Played; {
	case s.Run != 0 && (p.Hash != s.Run || o.Ending == wire.OK):
		differs = same + "the run is another"
		otherwise = ", and nothing is known to have left the simulation: that is a fault of ijongo, not of your code," +
			" unless the recorded run has read a file that this host lacks (please report it with this file)"
	case s.Run == 0 && p.Timeout != 0 && p.Timeout <= 2*s.Limit: // a hang has no hash, and with more time it may well end
		differs = same + "the run does not hang"
		otherwise = `: it was slow, and this host is faster (lower the line "limit", or raise it if the work is correct)`
	default:
		return ""
	}
	outside := o.Played.Outside
	if len(outside) == 0 {
		return differs + otherwise
	}
	if len(outside) > most {
		outside = append(outside[:most:most], "and more")
	}
	return differs + ". This has left the simulation: " + strings.Join(outside, "; ") +
		` (restore what has changed there; if that change is the fix, delete the line "digest")`
}
