//go:build go1.27

package worker

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"sync/atomic"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Link is the target's end of the two pipes to its campaign.
type Link struct {
	out  *os.File
	in   *os.File
	dec  *json.Decoder
	gone atomic.Bool // the campaign wants no more
}

// NewLink returns a link that reads requests from in and writes messages to out.
func NewLink(in, out *os.File) *Link { return &Link{in: in, out: out, dec: json.NewDecoder(in)} }

// openLink returns the link that this process has inherited.
func openLink() *Link {
	return NewLink(os.NewFile(wire.InFD, "requests"), os.NewFile(wire.OutFD, "campaign"))
}

func (l *Link) close() {
	l.out.Close()
	l.in.Close()
}

// send writes one message. A campaign that does not read any more wants no more.
func (l *Link) send(m *wire.Message) {
	if m.Funnels != nil {
		m.Funnels.OmitRepeatedRuns()
	}
	line, err := wire.Encode(m)
	if err == nil {
		_, err = l.out.Write(line)
	}
	if err != nil {
		l.stop()
	}
}

// fail reports why this process cannot go on.
func (l *Link) fail(err error) {
	l.send(&wire.Message{Error: err.Error(), InCorpus: errors.As(err, new(corpusError))})
}

// request reads the next request; ok is false when there will be none.
func (l *Link) request() (r wire.Request, ok bool, err error) {
	err = l.dec.Decode(&r)
	if err == io.EOF {
		return r, false, nil
	}
	return r, err == nil, err
}

// watch sets the stop flag when the campaign closes its end or dies.
func (l *Link) watch() {
	go func() {
		var word [64]byte
		for {
			if _, err := l.in.Read(word[:]); err != nil {
				l.stop()
				return
			}
		}
	}()
}

func (l *Link) stop()         { l.gone.Store(true) }
func (l *Link) stopped() bool { return l.gone.Load() }
