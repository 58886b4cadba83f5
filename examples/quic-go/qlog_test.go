package quicgo

import (
	"fmt"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/quic-go/quic-go/qlog"
	"github.com/quic-go/quic-go/qlogwriter"
)

// A logTrace shows the frames of each packet in a replay.
type logTrace struct{}

func (logTrace) AddProducer() qlogwriter.Recorder { return logTrace{} }
func (logTrace) SupportsSchemas(string) bool      { return true }
func (logTrace) Close() error                     { return nil }

func (logTrace) RecordEvent(event qlogwriter.Event) {
	if !ijon.Tracing() {
		return
	}
	switch e := event.(type) {
	case qlog.PacketSent:
		ijon.Logf("sends %s", packet(e.Header, e.Frames))
	case qlog.PacketReceived:
		ijon.Logf("gets %s %d", e.Header.PacketType, e.Header.PacketNumber)
	case qlog.PacketDropped:
		ijon.Logf("drops %s: %s", e.Header.PacketType, e.Trigger)
	case qlog.ConnectionClosed:
		ijon.Logf("closed: %s %s %s", e.Initiator, e.Trigger, e.Reason)
	}
}

func packet(h qlog.PacketHeader, frames []qlog.Frame) string {
	text := fmt.Sprintf("%s %d to %s", h.PacketType, h.PacketNumber, h.DestConnectionID)
	for _, f := range frames {
		_, name, _ := strings.Cut(fmt.Sprintf("%T", f.Frame), ".")
		text += fmt.Sprintf(" %s%.40s", strings.TrimSuffix(name, "Frame"), strings.TrimPrefix(fmt.Sprint(f.Frame), "&"))
	}
	return text
}
