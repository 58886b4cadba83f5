//go:build linux

package kernel

import "cmp"

// A flow is one direction of a stream: what is written at one end can be read
// at the other once it has arrived. Nothing moves the bytes: each knows the
// instant when it arrives, and whoever waits for it sleeps until then.
type flow struct {
	line     line
	segments []segment
	spare    []byte // the memory of one that was read
	size     int    // bytes that nobody has read yet
	limit    int    // how many the buffers at both ends hold

	fin   instant // when the reader learns that nothing follows
	reset instant // when it learns that the connection is broken
	told  bool    // and that a call has reported it
	late  bool    // because nothing has arrived at the other end for too long
	deaf  bool    // nobody will read

	used     bool // something was written
	greeting bool // the reader has dialed, and has not written yet

	lastRead     instant // when the reader last made room
	stopWatching func()  // cancels the writer's timer for a closed window, or is nil
}

type segment struct {
	data    []byte
	read    int32  // how much of it was read
	request uint16 // for which it was written
	at      instant
	rights  rights
}

// rest returns how many bytes of the segment have not been read.
func (g *segment) rest() int { return len(g.data) - int(g.read) }

// What the buffers of Linux hold, send and receive together, as measured: for
// TCP on loopback they grow to that while nobody reads.
const (
	tcpReceive = 64 << 10
	tcpSend    = 3840 << 10
)

// write takes as much of p as there is room for.
func (f *flow) write(p []byte, now instant) int {
	p = p[:min(len(p), max(f.limit-f.size, 0))]
	for rest := p; len(rest) > 0; { // much data arrives bit by bit
		part := rest[:min(len(rest), slowBytes)]
		f.add(part, f.line.arrival(f.line.sent(len(part), now)), callerRequest())
		rest = rest[len(part):]
	}
	return len(p)
}

// add lets p arrive at an instant.
func (f *flow) add(p []byte, at instant, request uint16) {
	f.segments = append(f.segments, segment{data: append(f.spare, p...), request: request, at: at})
	f.spare, f.used = nil, true
	f.size += len(p)
}

// read moves to p what has arrived, up to and including the first segment that carries
// files. With peek it stays there too. Otherwise the caller works for the latest request in what
// it has read.
func (f *flow) read(p []byte, now instant, peek bool) (n int, files rights) {
	done, carries, request := 0, false, uint16(0)
	for i := range f.segments {
		g := &f.segments[i]
		if g.at > now || n == len(p) || carries {
			break
		}
		c := copy(p[n:], g.data[g.read:])
		if n, carries = n+c, g.rights != nil; peek {
			continue
		}
		files, request = g.rights.take(), cmp.Or(g.request, request)
		g.read += int32(c)
		if g.rest() == 0 {
			f.drop(g)
			done++
		}
	}
	if peek {
		return n, nil
	}
	if request != 0 || !f.greeting { // a server that speaks first cannot know the request of its client
		workFor(request)
	}
	f.size, f.lastRead = f.size-n, now
	if done == len(f.segments) {
		f.segments = f.segments[:0] // the next ones use the same memory
	} else {
		f.segments = f.segments[done:]
	}
	return n, files
}

// drop forgets the data of a segment. The next one may use its memory.
func (f *flow) drop(g *segment) {
	if cap(g.data) <= slowBytes {
		f.spare = g.data[:0]
	}
	g.data = nil
}

// unread reports whether something has arrived that nobody has read.
func (f *flow) unread(now instant) bool {
	return len(f.segments) > 0 && f.segments[0].at <= now
}

// arriving is when the next data arrives after now. Zero: none is on its way.
func (f *flow) arriving(now instant) (at instant) {
	for i := len(f.segments) - 1; i >= 0 && f.segments[i].at > now; i-- {
		at = f.segments[i].at
	}
	return at
}

// finished reports whether a FIN has arrived, and no reset before it.
func (f *flow) finished(now instant) bool {
	return f.fin.passed(now) && (f.reset == 0 || f.fin <= f.reset)
}

// next is when the reader has something to notice.
func (f *flow) next() instant {
	switch {
	case len(f.segments) > 0:
		return f.segments[0].at
	case f.fin == 0 || f.reset != 0 && f.reset < f.fin:
		return f.reset
	}
	return f.fin
}

// roomy reports whether a writer who waits is to go on: Linux wakes it when a
// third of the buffer is free.
func (f *flow) roomy() bool { return f.size <= f.limit/3*2 }

// abort breaks the flow at an instant. What the reader's buffer has no room for has not been sent,
// and never is. Nor is a FIN behind it.
func (f *flow) abort(at instant, reader *socket) {
	f.reset = at
	room := reader.option(receiveBuffer)
	for i := range f.segments {
		g := &f.segments[i]
		if rest := g.rest(); rest <= room {
			room -= rest
			continue
		}
		if g.data = g.data[:int(g.read)+room]; room > 0 {
			i++
		}
		clear(f.segments[i:])
		f.segments, f.size, f.fin = f.segments[:i], reader.option(receiveBuffer), 0
		return
	}
}

// ignore drops what is on the way. Nobody will read.
func (f *flow) ignore() {
	f.deaf, f.segments, f.size = true, nil, 0
}
