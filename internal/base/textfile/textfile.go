// Package textfile reads the files that users write: up to a size, and as editors and shells
// save them.
package textfile

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"unicode/utf16"
)

// MaxSize is the limit of sidecars, dictionaries, patches and baselines, in bytes.
const MaxSize = 64 << 20

// Read returns the bytes of a file that has at most limit of them. It checks the size of a
// regular file before reading, and reads no more than that of a pipe or a device.
func Read(name string, limit int64) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if info.Size() > limit {
		return nil, tooLarge(name, fmt.Sprint(info.Size()), limit)
	}
	data, err := io.ReadAll(io.LimitReader(f, limit+1))
	if int64(len(data)) > limit {
		return nil, tooLarge(name, fmt.Sprint("more than ", limit), limit)
	}
	return data, err
}

func tooLarge(name, size string, limit int64) error {
	return fmt.Errorf("%s:1:1: %s bytes (a file of this kind has at most %d MiB)", name, size, limit>>20)
}

// Decode returns the text of a file as UTF-8 without a byte order mark. It
// converts UTF-16 with such a mark, which is what > writes in Windows
// PowerShell, and lines that end in a carriage return alone. It keeps CRLF.
func Decode(data []byte) []byte {
	if rest, ok := bytes.CutPrefix(data, []byte("\xff\xfe")); ok {
		data = fromUTF16(rest, binary.LittleEndian)
	} else if rest, ok := bytes.CutPrefix(data, []byte("\xfe\xff")); ok {
		data = fromUTF16(rest, binary.BigEndian)
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if !bytes.Contains(data, []byte("\n")) {
		data = bytes.ReplaceAll(data, []byte("\r"), []byte("\n"))
	}
	return data
}

func fromUTF16(data []byte, order binary.ByteOrder) []byte {
	units := make([]uint16, len(data)/2)
	for i := range units {
		units[i] = order.Uint16(data[2*i:])
	}
	text := string(utf16.Decode(units))
	if len(data)%2 != 0 {
		text += "\ufffd"
	}
	return []byte(text)
}
