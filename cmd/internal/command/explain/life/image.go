package life

import (
	"maps"
	"slices"
)

// An image is the contents of a file, by page. What it lacks is zeros.
type image map[int64]*[pageSize]byte

const pageSize = 4096

// write stores size bytes at an offset: the data, and then zeros.
func (m image) write(at, size int64, data []byte) {
	for end := at + size; at < end; {
		n := min(end-at, pageSize-at%pageSize)
		if m[at/pageSize] == nil && len(data) > 0 {
			m[at/pageSize] = new([pageSize]byte)
		}
		if page := m[at/pageSize]; page != nil {
			part := page[at%pageSize:][:n]
			copied := copy(part, data)
			clear(part[copied:])
			data = data[copied:]
		}
		at += n
	}
}

func (m image) read(at, size int64) []byte {
	data := make([]byte, size)
	for done := int64(0); done < size; done += pageSize - (at+done)%pageSize {
		if page := m[(at+done)/pageSize]; page != nil {
			copy(data[done:], page[(at+done)%pageSize:])
		}
	}
	return data
}

func (m image) truncate(length int64) {
	maps.DeleteFunc(m, func(page int64, _ *[pageSize]byte) bool { return page*pageSize >= length })
	m.write(length, pageSize-length%pageSize, nil)
}

func (m image) pages() []int64 { return slices.Sorted(maps.Keys(m)) }
