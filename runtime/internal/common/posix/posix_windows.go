//go:build go1.27

package posix

import (
	"os"
	"syscall"
	"time"
)

const AddressSpace, Data, Descriptors = 0, 1, 2

func Map(*os.File, int) ([]byte, error)    { return nil, syscall.EWINDOWS }
func Unmap([]byte) error                   { return syscall.EWINDOWS }
func Limit(int) uint64                     { return NoLimit }
func SetLimit(int, uint64) error           { return syscall.EWINDOWS }
func CPU() time.Duration                   { return 0 }
func Peak(*os.ProcessState) int64          { return 0 }
func SpaceOf(string) (Space, error)        { return Space{}, syscall.EWINDOWS }
func Sync()                                {}
func Writable(string) bool                 { return false }
func Stat(os.FileInfo) (int, int64, int64) { return -1, 0, 0 }
