//go:build go1.27

package wire

import "github.com/ijongo/ijongo/runtime/tool/probe"

// A Layout is what a harness has declared of its inputs, as data.
type Layout struct {
	Header int          // bytes before the first record
	Record int          // bytes of a record; 0 if there are no records
	Kinds  []probe.Kind // of event
	Most   int          `json:",omitempty"` // events of the longest schedule; 0 is any number
	Random int          `json:",omitempty"` // see probe.Layout
	Note   string       `json:",omitempty"` // likewise
	Nodes  *Nodes       `json:",omitempty"` // nil if it is not known, or no function of one byte
	Words  [][]byte     `json:",omitempty"` // constants of the code, and those of the user's dictionary

	Scenarios bool `json:",omitempty"` // see probe.Layout
	OfNodes   bool `json:",omitempty"` // likewise
	Unchecked bool `json:",omitempty"` // likewise
}

// IsCluster reports whether the target is a simulated cluster, as its harness has declared with
// Scenarios. No other field implies that.
func (l *Layout) IsCluster() bool { return l.Scenarios }

// IsNodes reports whether the target is a harness of package nodes. That is no cluster. It plays
// bytes and scenarios for nodes, and converts bytes to a scenario; see Request.Read.
func (l *Layout) IsNodes() bool { return l.OfNodes }

// Nodes is the number of nodes in a run, as one byte of its header says.
type Nodes struct {
	At int   // of the byte
	Of []int // its 256 values
}

// Declared is the layout as the harness has declared it.
func (l *Layout) Declared() probe.Layout {
	d := probe.Layout{Header: l.Header, Record: l.Record, Kinds: l.Kinds, Most: l.Most}
	if n := l.Nodes; n != nil {
		d.Nodes = func(header []byte) int { return n.Of[header[n.At]] }
	}
	return d
}
