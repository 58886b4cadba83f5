//go:build go1.27

package timeline

import (
	"errors"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A packet is data in the report of the simulation. Its stream is 0 if it is a datagram, and
// only then it has ports.
type packet struct {
	direction
	at               time.Duration // when it arrives
	fromPort, toPort int
	size             int
	hash             uint32
	data             []byte // all of it if there are protocols, or else its head
	text             string // that the simulator has found in it
}

// A direction is one of a stream.
type direction struct {
	from, to int
	stream   uint64
}

// traffic is the packets of a run.
type traffic struct {
	names     spec.Roster
	protocols []spec.Protocol
	packets   []packet
	opened    map[uint64]packet // the first packet of each stream
}

func newTraffic(names spec.Roster, protocols []spec.Protocol) *traffic {
	return &traffic{names: names, protocols: protocols, opened: map[uint64]packet{}}
}

func readPacket(f *fields) (p packet) {
	p.from, p.to, p.at = int(f.number()), int(f.number()), time.Duration(f.number())
	p.stream, p.fromPort, p.toPort = f.number(), int(f.number()), int(f.number())
	return p
}

func (t *traffic) connect(f *fields) {
	f.text() // a word and two names, which it does not have
	f.bytes()
	f.bytes()
	if p := readPacket(f); !f.bad {
		t.opened[p.stream] = p
	}
}

func (t *traffic) packet(f *fields) {
	p := readPacket(f)
	p.size, p.hash, p.data, p.text = int(f.number()), uint32(f.number()), f.bytes(), f.text()
	if !f.bad {
		t.packets = append(t.packets, p)
	}
}

// records returns one for each message that a protocol names, and for each other packet.
func (t *traffic) records() (records []wire.Record) {
	streams := map[direction]*decoder{}
	var decoders []*decoder
	for _, p := range t.packets {
		d := streams[p.direction]
		if d == nil {
			d = t.decoderFor(p)
			if decoders = append(decoders, d); p.stream != 0 {
				streams[p.direction] = d
			}
		}
		d.take(p)
	}
	for _, d := range decoders {
		d.giveUp("incomplete message, ")
		records = append(records, d.records...)
	}
	return InOrder(records)
}

// decoderFor returns the decoder of a datagram, or of the direction of a stream.
func (t *traffic) decoderFor(p packet) *decoder {
	d := &decoder{From: t.names[p.from], To: t.names[p.to]}
	for _, known := range t.protocols {
		to, from := p.toPort == known.Port, p.fromPort == known.Port
		if first, ok := t.opened[p.stream]; ok && first.toPort == known.Port {
			to, from = first.from == p.from, first.from != p.from
		}
		if to || from {
			d.name, d.Reply = known.Name, !to
			break
		}
	}
	return d
}

// A decoder makes records of the packets of one direction.
type decoder struct {
	spec.Segment
	name    func(spec.Segment) (string, int) // nil if there is no protocol, or it has given up
	at      time.Duration                    // of the latest packet
	records []wire.Record
}

func (d *decoder) take(p packet) {
	if d.at = p.at; d.name == nil {
		d.add(p.describe(), p.hash)
		return
	}
	for d.Data = append(d.Data, p.data...); len(d.Data) > 0; {
		text, size, err := d.next()
		switch {
		case err != nil:
			d.giveUp(err.Error() + ", ")
		case size == 0:
			return
		default:
			if text != "" {
				d.add(strings.Join(strings.Fields(text), " "), digest(d.Data[:size]))
			}
			if d.Data = d.Data[size:]; p.stream != 0 {
				d.Offset += size
			}
		}
	}
}

// next calls the function of the harness. A mistake there must not cost the timeline.
func (d *decoder) next() (text string, size int, err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("the function of Messages panics (%v)", v)
		}
	}()
	t := d.Segment
	t.Data = slices.Clip(t.Data)
	switch text, size = d.name(t); {
	case size < 0:
		return "", 0, errors.New("unknown message")
	case size > len(t.Data):
		return "", 0, nil
	}
	return text, size, nil
}

// giveUp shows what has no name as bytes, and all that follows too.
func (d *decoder) giveUp(why string) {
	if len(d.Data) > 0 {
		d.add(why+packet{size: len(d.Data), data: d.Data}.describe(), digest(d.Data))
	}
	d.name, d.Data = nil, nil
}

func (d *decoder) add(text string, hash uint32) {
	d.records = append(d.records, wire.Record{At: d.at, Kind: wire.Packet, Machine: d.From, To: d.To, Text: text, Hash: hash})
}

func digest(data []byte) uint32 {
	h := fnv.New32a()
	h.Write(data)
	return h.Sum32()
}

// How much of a packet a timeline has.
const shownBytes, shownRunes = 16, 200

// asText returns a packet that is text as one line, without the headers of HTTP. For any other it returns "".
func (p packet) asText() string {
	text, cut := string(p.data), len(p.data) < p.size
	if cut { // perhaps within a character
		text = strings.TrimRight(text, string(utf8.RuneError))
	}
	if !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) && !unicode.IsSpace(r) }) {
		return ""
	}
	if first, _, _ := strings.Cut(text, "\r\n"); strings.Contains(first, "HTTP/") {
		_, body, _ := strings.Cut(text, "\r\n\r\n")
		text = first + " " + body
	}
	line := []rune(strings.Join(strings.Fields(text), " "))
	if len(line) > shownRunes || cut && len(line) > 0 {
		return string(ordered.Head(line, shownRunes)) + " …"
	}
	return string(line)
}

// describe returns the text that a packet is or begins with, or the names in it, or its first bytes.
func (p packet) describe() string {
	if text := p.asText(); text != "" {
		return text
	}
	switch text, size := strings.TrimRight(p.text, " "), bytesText(uint64(p.size)); {
	case text == "" && p.size > shownBytes:
		return fmt.Sprintf("%s: % x …", size, p.data[:shownBytes])
	case text == "" && p.size > 0:
		return fmt.Sprintf("%s: % x", size, p.data)
	case text == "":
		return size
	case text[0] == ' ':
		return size + ":" + text
	default:
		return text
	}
}

func bytesText(n uint64) string {
	if n == 1 {
		return "1 byte"
	}
	return fmt.Sprint(n, " bytes")
}
