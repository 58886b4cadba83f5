//go:build go1.27

package timeline

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// point takes a control.RecordPoint. For a census it adds a record of a call that has failed, and gives a line
// of output its stack.
func (t *transcript) point(f *abi.Record, kind, text string) {
	var head control.PointHead
	text = text[copy(control.BytesOf(&head), text):]
	p := wire.Point{
		At: time.Duration(f.At), Kind: kind, Machine: t.names[f.Machine], Goroutine: head.Goroutine, Number: int(f.Step),
		Name: text[:head.NameSize], To: text[head.NameSize:], Stack: t.census.hashes[f.Count], Hash: f.Count,
	}
	switch {
	case kind == wire.PointTrigger || kind == wire.PointActed:
		p.Number, p.Step = 0, int(f.Step)
	case kind == wire.PointSite:
		p.Name = probe.Sites()[head.Site-1].After
	case kind == wire.PointPrint:
		if last := len(t.Records) - 1; last >= 0 && t.Records[last].Kind == wire.Printed && t.Records[last].Machine == p.Machine {
			t.Records[last].Stack = p.Stack
		}
	case head.Errno == 0 && (kind == wire.PointSend || kind == "connect"):
		p.Began = head.Began
		p.Late = head.Late
		p.Packet = int(head.Packet)
		p.Data = excerpt(p.To)
		p.To = ""
	case head.Errno == 0:
		p.Began = head.Began
	default:
		p.Began = head.Began
		p.Err = syscall.Errno(head.Errno).Error()
		t.Records = append(t.Records, wire.Record{At: p.At, Kind: wire.RecordFailed, Machine: p.Machine, Name: kind, Text: p.Err, Stack: p.Stack})
	}
	t.trail = append(t.trail, p)
}

// Trail returns the points of an experiment in order of time, and their stacks. The names of files are relative to wd.
func (t *transcript) Trail(wd string) ([]wire.Point, [][]wire.Frame) {
	for i := range t.trail {
		if p := &t.trail[i]; p.Kind != wire.PointSite && p.Kind != wire.PointSend && !p.IsMessage() && p.Kind != wire.PointActed && p.Name != "" {
			if p.Name = relative([]byte(p.Name), wd); p.To != "" {
				p.To = relative([]byte(p.To), wd)
			}
		}
	}
	slices.SortStableFunc(t.trail, ordered.By(func(a wire.Point) time.Duration { return a.At }))
	return t.trail, t.census.stacks
}

// excerpt quotes the two ends of a message, because headers often fill its middle.
func excerpt(data string) string {
	if data == "" {
		return ""
	}
	end := 24
	if strings.ContainsFunc(data, func(r rune) bool { return r < '\t' }) { // escapes take four columns
		end /= 2
	}
	if len(data) <= 2*end {
		return fmt.Sprintf("%q", data)
	}
	return fmt.Sprintf("%q…%q", data[:end], data[len(data)-end:])
}
