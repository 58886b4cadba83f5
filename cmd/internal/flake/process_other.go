//go:build !linux

package flake

import "os"

// tagProcess and killTagged do nothing: only the process group of a test is killed.
func tagProcess(int) uint64 { return 0 }
func killTagged(uint64)     {}

// socketPair is needed for forks, which only Linux simulates.
func socketPair() (near, far *os.File, err error) { return nil, nil, errNoFork }
