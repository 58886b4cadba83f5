// Package textfile reads the files that users write: up to a size, and as editors and shells
// save them.
package textfile

import (
	"bytes"
	"fmt"
	"io"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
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

// Decode returns the text of a file as UTF-8 without a byte order mark. It converts UTF-16 with such a mark, which is
// what > writes in Windows PowerShell. It keeps CRLF.
func Decode(data []byte) []byte {
	text, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), data) // it replaces what is invalid, and never fails
	if !bytes.Contains(text, []byte("\n")) {                                // or else a comment would hide the rest of a file whose lines end in CR
		text = bytes.ReplaceAll(text, []byte("\r"), []byte("\n"))
	}
	return text
}
