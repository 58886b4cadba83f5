package repro

import (
	"crypto/sha256"
	"encoding/binary"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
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
		NearSteps: s.NearSteps, Views: s.Views, Set: s.Set, Steps: s.Steps,
	}
	sum := sha256.Sum256(append(played.Format(), p.Build...))
	return binary.BigEndian.Uint64(sum[:])
}

// Departure says why the run of a scenario with its own seed is not the one that it has recorded, although
// nothing has changed that ijongo knows of. It returns "" if it is that run, or if something has changed.
func Departure(s *scenario.Scenario, o wire.Outcome) string {
	if s.Run == 0 || s.Digest == 0 || s.Digest != Digest(s, o.Played) || o.Played.Hash == s.Run && o.Fault != wire.OK {
		return ""
	}
	const differs, most = "the binary and the steps are the recorded ones, but the run is another", 5
	outside := o.Played.Outside
	if len(outside) == 0 {
		return differs + ", and nothing is known to have left the simulation: that is a fault of ijongo, not of your code," +
			" unless the recorded run has read a file that this host lacks (please report it with this file)"
	}
	if len(outside) > most {
		outside = append(outside[:most:most], "and more")
	}
	return differs + ". This has left the simulation: " + strings.Join(outside, "; ") +
		` (restore what has changed there; if that change is the fix, delete the line "digest")`
}
