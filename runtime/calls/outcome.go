//go:build go1.27

package calls

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file says whether a server has answered a call. An error's text cannot tell: "the ticket is closed" is an
// answer, and "the connection is closed" is none. So the traffic between the clients and the servers decides.

// An unanswered is the error of a call that has asked a server, and has got no answer.
type unanswered struct{ error }

func (e unanswered) Unwrap() error { return e.error }

func isSilence(err error) bool { return errors.As(err, new(unanswered)) }

// traffic has the time, and when clients and servers last sent to each other.
type traffic struct{ now, asked, answered time.Duration }

func (s *session) traffic() (t traffic) {
	if run := s.cluster.Run; run != nil {
		t.now, t.asked, t.answered = run.Traffic()
	}
	return t
}

// prompt is the time within which a client returns the error that a server has sent.
const prompt = 10 * time.Millisecond

// judge marks the error of a call that has got no answer. The call has begun at some time.
func (s *session) judge(err error, began time.Duration) error {
	if err != nil && lacksAnswer(err, began, s.traffic()) {
		return unanswered{err}
	}
	return err
}

func lacksAnswer(err error, began time.Duration, t traffic) bool {
	switch {
	case errors.Is(err, errSilent), errors.As(err, new(*net.OpError)):
		return true
	case t.answered > began && t.now-t.answered < prompt:
		return false
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		return true
	}
	// After a pause the error is an answer if a server has had the last word, since a client may sleep between
	// its attempts. If the client has asked nobody, the error is its own.
	return t.asked > began && t.asked > t.answered
}

// isRefusal reports whether an error sends the client to another server.
func isRefusal(err error, refusals []string) bool {
	return err != nil && view.ContainsOneOf(err.Error(), refusals)
}

// isClosed reports whether an error suggests that a connection or a handle has ended, so that the next call had
// better make a new one.
func isClosed(err error) bool { return errors.Is(err, io.EOF) || mentions(err, closedWords) }

var closedWords = []string{"closed", "closing", "draining", "shut down", "broken pipe", "connection reset", ": eof", "unexpected eof"}

func mentions(err error, words []string) bool {
	return err != nil && view.ContainsOneOf(": "+strings.ToLower(err.Error()), words)
}

// isNotCalled reports whether a request has failed before it could call the client's method.
func isNotCalled(err error) bool { return errors.As(err, new(spec.NotCalled)) }
