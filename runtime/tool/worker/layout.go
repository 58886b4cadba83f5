//go:build go1.27

package worker

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// layoutOf is a layout as data, for programs that make inputs outside of the target.
func layoutOf(l probe.Layout) wire.Layout {
	return wire.Layout{
		Header: l.Header, Record: l.Record, Kinds: l.Kinds, Most: l.Most, Random: l.Random, Note: l.Note, Scenarios: l.Scenarios, Unchecked: l.Unchecked,
		OfNodes: l.OfNodes, Nodes: nodesOf(l), Words: mutate.ProgramVocabulary().Words,
	}
}

const (
	maxConfiguration = 64  // bytes of a header that are tried one by one
	headersTried     = 500 // and whole headers, to see whether one byte decides
)

// nodesOf is the function Nodes of a layout as a table; nil if there is no function,
// or if it depends on more than one byte of the header.
func nodesOf(l probe.Layout) *wire.Nodes {
	if l.Nodes == nil || l.Header == 0 || l.Header > maxConfiguration {
		return nil
	}
	header := make([]byte, l.Header)
	table := nodesBy(l, header, 0)
	for at := 1; at < l.Header; at++ {
		if t := nodesBy(l, header, at); slices.Min(t.Of) != slices.Max(t.Of) {
			table = t
		}
	}
	r := mutate.NewRNG(0, 0, 0)
	for range headersTried {
		r.Fill(header)
		if l.Nodes(header) != table.Of[header[table.At]] {
			return nil
		}
	}
	return table
}

// nodesBy is the number of nodes for each value of one byte of a header; the others
// are zero.
func nodesBy(l probe.Layout, header []byte, at int) *wire.Nodes {
	t := &wire.Nodes{At: at, Of: make([]int, 256)}
	for v := range t.Of {
		header[at] = byte(v)
		t.Of[v] = l.Nodes(header)
	}
	header[at] = 0
	return t
}
