// Package textfile decodes text files as editors and shells save them.
package textfile

import (
	"bytes"
	"encoding/binary"
	"unicode/utf16"
)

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
