package wholefile

import (
	"errors"
	"io"
	"io/fs"
)

// write is never called, because on Windows the command only names a container.
func write(name string, _ io.Reader, _ fs.FileMode) error {
	return &fs.PathError{Op: "write", Path: name, Err: errors.ErrUnsupported}
}
