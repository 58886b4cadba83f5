package runtime

import "unsafe"

// These lines of the report are for the timeline of a cluster. Writing them takes no simulated
// time and allocates nothing, so a run is the same with and without them.

// simReportFields writes a line with a kind, a word, two names in hexadecimal, and numbers.
//
//go:linkname simReportFields
func simReportFields(kind, word, name, other string, numbers []uint64) {
	f := &simReport
	if !f.more {
		return
	}
	f.string(kind)
	f.string("\t")
	f.string(word)
	f.hex(name)
	f.hex(other)
	f.numbers(numbers)
	f.string("\n")
}

// hex and numbers write a tab before each field.

func (f *simFile) hex(s string) {
	const digits = "0123456789abcdef"
	f.string("\t")
	for i := range len(s) {
		f.string(digits[s[i]>>4:][:1])
		f.string(digits[s[i]&15:][:1])
	}
}

func (f *simFile) numbers(list []uint64) {
	for _, n := range list {
		f.string("\t")
		f.number(n)
	}
}

// simPacketHead returns how many bytes of a packet are reported, unless all are. That is more if they may be text.
func simPacketHead(data []byte) int {
	const ofBinary, ofText = 16, 1024
	for _, c := range data[:min(len(data), ofBinary)] {
		if c < ' ' && c != '\t' && c != '\r' && c != '\n' {
			return ofBinary
		}
	}
	return ofText
}

// simReportPacket notes what a program sends to another machine: some numbers, the size and a
// hash, the bytes, and the text in them. That is the words that they begin with, and those after
// an empty line, where HTTP has the body. Of other protocols it is the names, such as a key.
//
//go:linkname simReportPacket
func simReportPacket(numbers []uint64, data []byte) {
	f := &simReport
	if !f.more {
		return
	}
	hash := uint32(0x811c9dc5) // FNV-1a
	for _, c := range data {
		hash = (hash ^ uint32(c)) * 0x1000193
	}
	shown := unsafe.String(unsafe.SliceData(data), len(data))
	if !f.all {
		shown = shown[:min(len(shown), simPacketHead(data))]
	}
	f.string("packet")
	f.numbers(numbers)
	f.string("\t")
	f.number(uint64(len(data)))
	f.string("\t")
	f.number(uint64(hash))
	f.hex(shown)
	f.string("\t")
	if !f.words(data, simNameSize) && !f.frames(data) {
		f.names(data)
	}
	for i := 3; i < len(data); i++ {
		if data[i-3] == '\r' && data[i-2] == '\n' && data[i-1] == '\r' && data[i] == '\n' {
			if body := data[i+1:]; len(body) > 0 && ' ' < body[0] && body[0] <= '~' {
				f.string(" ")
				f.words(body, 1)
			}
			break
		}
	}
	f.string("\n")
}

// words writes the beginning of data, as long as it is text. It reports false if that is too short.
func (f *simFile) words(data []byte, least int) bool {
	n := 0
	for n < len(data) && n < 100 && ' ' <= data[n] && data[n] <= '~' {
		n++
	}
	if n < least {
		return false
	}
	f.string(unsafe.String(unsafe.SliceData(data), n))
	return true
}

// frames writes the names in frames of HTTP/2, without those of headers, which are compressed. It
// reports false if data is something else.
func (f *simFile) frames(data []byte) bool {
	const head, headers, continuation = 9, 1, 9
	for pass := range 2 { // to see whether all are frames, and then to write
		for rest := data; len(rest) > 0; {
			if len(rest) < head || rest[3] > continuation {
				return false
			}
			end := head + int(rest[0])<<16 + int(rest[1])<<8 + int(rest[2])
			if end > len(rest) {
				return false
			}
			if pass == 1 && rest[3] != headers && rest[3] != continuation {
				f.names(rest[head:end])
			}
			rest = rest[end:]
		}
	}
	return true
}

// simNameSize is the length from which on bytes are a name. Shorter ones are found anywhere.
const simNameSize = 4

// names writes the first names in data, each after a space.
func (f *simFile) names(data []byte) {
	for i, n := 0, 0; i < len(data) && n < 8; i++ {
		end := i
		for end < len(data) && simInName(data[end]) {
			end++
		}
		if end-i >= simNameSize {
			f.string(" ")
			f.string(unsafe.String(&data[i], min(end-i, 32)))
			n++
		}
		i = end
	}
}

func simInName(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '_' || c == '-' || c == '/' || c == '.'
}
