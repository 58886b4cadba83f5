package sctp

import (
	"io"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/pion/logging"
	"github.com/pion/sctp"
)

type settings struct {
	handshake  string
	interleave bool
	roundRobin bool
	blocking   bool
	buffer     int
	mtu        int
	tuned      bool   // other timeouts and congestion windows, and no checksums
	unordered  string // of stream 2
	partial    string // how streams 1 and 2 give up on a message
	countSends bool   // whether to check that they do
}

// A policy has the arguments of SetReliabilityParams.
type policy struct {
	unordered   bool
	reliability byte
	limit       uint32 // retransmissions or milliseconds
}

func (s settings) policy(stream int, r nodes.Request) policy {
	var p policy
	p.unordered = stream == 2 && (s.unordered == "yes" || s.unordered == "mixed" && r.ID%2 == 0)
	if stream != 1 && stream != 2 {
		return p
	}
	switch s.partial {
	case "rexmit":
		p.reliability = sctp.ReliabilityTypeRexmit
		p.limit = 1
	case "timed":
		p.reliability = sctp.ReliabilityTypeTimed
		p.limit = 500
	}
	return p
}

var noLogs = sctp.WithLoggerFactory(&logging.DefaultLoggerFactory{Writer: io.Discard})

// split converts options for the two constructors.
func split(options ...sctp.AssociationOption) (client []sctp.ClientOption, server []sctp.ServerOption) {
	for _, o := range options {
		client = append(client, o)
		server = append(server, o)
	}
	return client, server
}

func (n *node) connect() (*sctp.Association, error) {
	peer := 1 - n.env.ID
	options := []sctp.AssociationOption{
		noLogs,
		sctp.WithNetConn(tap{n.env.Connect("udp", peer), n}),
		sctp.WithName(n.env.Name()),
		sctp.WithEnableInterleaving(n.interleave),
		sctp.WithBlockWrite(n.blocking),
		sctp.WithMaxReceiveBufferSize(uint32(n.buffer)),
		sctp.WithMTU(uint32(n.mtu)),
	}
	if n.roundRobin {
		options = append(options, sctp.WithInterleavingOptions(sctp.WithInterleavingRoundRobinScheduler()))
	}
	if n.tuned {
		options = append(options, sctp.WithEnableZeroChecksum(true), sctp.WithRTOMin(200), sctp.WithRTOMax(4000),
			sctp.WithMinCwnd(8000), sctp.WithFastRtxWnd(4000), sctp.WithCwndCAStep(2000))
	}
	client, server := split(options...)
	switch {
	case n.handshake == "server" && n.env.ID == 1:
		return sctp.ServerWithOptions(server...)
	case n.handshake == "snap": // the nodes exchange their INIT chunks out of band
		token, err := sctp.GenerateOutOfBandToken(client...)
		if err != nil {
			return nil, err
		}
		n.ledger.tokens[n.env.ID] = token
		for n.ledger.tokens[peer] == nil {
			time.Sleep(100 * time.Millisecond)
		}
		client = append(client, sctp.WithSNAP(token, n.ledger.tokens[peer]))
	}
	return sctp.ClientWithOptions(client...)
}
