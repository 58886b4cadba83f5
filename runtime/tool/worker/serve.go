//go:build go1.27

package worker

import (
	"os"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A server is the mode serve: it runs what the campaign asks for.
type server struct {
	link     *Link
	run      *runner
	timeline *narrate.Timeline // nil if the run has none
	declared bool              // there are bins, and pairs guide nothing
	feedback feedback.Run
	cover    *coverage
	gains    *gains       // nil unless the server counts the coverage of bytes or nodes
	played   *wire.Played // of the run in progress, if nodes have read its input
	failed   error

	knownFails bool // see [wire.EnvKnownFails]
}

func newServer(r *runner, link *Link, cover *coverage) *server {
	r.request.Stopped = func(s wire.Stopped) { link.send(&wire.Message{Stopped: &s}) }
	s := &server{link: link, run: r, cover: cover, declared: slices.ContainsFunc(probe.Items(), declaresSituations)}
	s.knownFails = os.Getenv(wire.EnvKnownFails) != ""
	if cover.shared != nil && r.executor == nil {
		s.gains = newGains()
	}
	return s
}

func (s *server) next() ([]byte, bool) {
	if s.link.stopped() {
		return nil, false
	}
	request, ok, err := s.link.request()
	if !ok {
		s.failed = err
		return nil, false
	}
	if request.Read && s.run.executor != nil {
		s.link.send(&wire.Message{Outcome: &wire.Outcome{Played: s.run.executor.Read(request.Input)}})
		return s.next()
	}
	if answered, err := s.readNodes(&request); err != nil {
		s.failed = err
		return nil, false
	} else if answered {
		return s.next()
	}
	s.timeline, s.run.request.Request = nil, request
	s.rehearse(request.Input)
	probe.Run{}.NotePairs(!request.Touch || !s.declared)
	if request.Trace {
		s.timeline = narrate.Start()
	} else {
		narrate.Stop()
	}
	return request.Input, true
}

func (s *server) done(input []byte, o *wire.Outcome) {
	if passed := s.run.outcome.Passed; s.knownFails && o.Ending == wire.OK && len(passed) > 0 {
		*o = *violation(&passed[0])
	}
	s.feedback.Read(s.run.counters)
	if s.cover.add(&s.feedback) {
		s.link.send(&wire.Message{Covered: s.cover.covered(input, 0)})
	}
	o.Events, o.Hash, o.Timeline = probe.Event(), s.feedback.Hash(), s.timeline.Lines()
	o.Narrated = s.timeline.Records()
	o.UsedClock = s.run.executor == nil && draw.UsedClock()
	o.RecoveryHasAsked = s.run.nodes != nil && s.run.nodes.RecoveryHasAsked()
	o.Played = s.run.outcome.Played
	if s.played != nil {
		s.run.nodes.Report(s.played)
		s.played.Workloads = s.run.outcome.Workloads
		o.Played = s.played
	}
	if s.run.request.Draws() && (o.Ending != wire.OK || s.run.request.Touch) {
		o.Input = s.run.nodes.Drawn()
	}
	if s.run.request.Touch {
		o.Touched = s.feedback.Touched()
		o.Touched.Class, o.Touched.Chronicle = classForGoals(o, &s.run.outcome), s.run.outcome.Chronicle
	}
	if s.gains != nil {
		s.gains.noteRecords(&s.feedback)
		s.gains.send(s.link, s.cover, 0, nil)
	}
	s.link.send(&wire.Message{Outcome: o})
}

func (s *server) err() error { return s.failed }

// declaresSituations reports whether an item has bins that guide a search in place of pairs.
func declaresSituations(i probe.Item) bool {
	isWanted := func(b probe.Bin) bool { return b.Kind == probe.Wanted }
	return feedback.IsSituation(i.Kind) && !i.Observe && slices.ContainsFunc(i.Bins, isWanted)
}
