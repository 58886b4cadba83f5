package suite

import (
	"errors"
	"io"
	"os"
	"syscall"
)

// recache replaces a linked binary by a copy that is made with large writes.
//
// A fork does not inherit the page tables of its code: it maps each page that it runs, and unmaps
// it at exit. Linux does both once for each folio of the page cache. What the linker writes is
// cached in folios of one page, but a large write gets a large folio, if the file system has them.
// That saves a sixth of the CPU time of a short test.
func recache(name string) error {
	linked, err := os.Open(name)
	if err != nil {
		return err
	}
	defer linked.Close() // it is only read
	if err := os.Remove(name); err != nil {
		return err
	}
	// A process that started meanwhile would inherit the descriptor, and running the copy would
	// fail with ETXTBSY.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o777)
	if err != nil {
		return err
	}
	// The wrappers hide copy_file_range, which writes in small pieces.
	_, err = io.CopyBuffer(struct{ io.Writer }{f}, struct{ io.Reader }{linked}, make([]byte, 2<<20))
	return errors.Join(err, f.Close())
}
