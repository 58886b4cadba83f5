package posix

import (
	"io/fs"
	"os"
	"syscall"
	"time"
)

const Shared, Exclusive, NoWait = 1, 2, 4

func Kill(int, syscall.Signal) error       { return syscall.EWINDOWS }
func OwnGroup() *syscall.SysProcAttr       { return nil }
func Flock(*os.File, int) error            { return syscall.EWINDOWS }
func Private(fs.FileInfo) bool             { return false }
func Owns(fs.FileInfo) bool                { return false }
func LastRead(string) time.Time            { return time.Time{} }
func View(*os.File, int) ([]byte, error)   { return nil, syscall.EWINDOWS }
func Unmap([]byte) error                   { return syscall.EWINDOWS }
func CanCreate(string) bool                { return false }
func WaitStatus(uint32) syscall.WaitStatus { return syscall.WaitStatus{} }
