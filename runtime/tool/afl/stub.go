//go:build go1.27 && !(linux && (amd64 || arm64))

package afl

import "os"

// start does nothing: the protocol is spoken on Linux alone.
func start(Program) {}

func abort() { os.Exit(2) }

type cases struct{}

func (cases) read() ([]byte, bool) { return nil, false }

func (*Tally) run() {}

func (*Tally) play(uint32) {}
