package main

import (
	"bytes"
	"io"
)

// With -test2json, gotestsum reads standard error too. It passes each line on, and counts it as an
// error unless it begins with "# ", as the headers of go build do.
const (
	notAnError = "# "

	// GitHub's runner also ends a line at a carriage return, so it sees what follows as a command.
	annotationNotAnError = notAnError + "\r"
)

// A prefixer puts a prefix before each line. Each write must have whole lines.
type prefixer struct {
	w      io.Writer
	prefix string
}

func (p prefixer) Write(text []byte) (int, error) {
	var b []byte
	for line := range bytes.Lines(text) {
		b = append(append(b, p.prefix...), line...)
	}
	if _, err := p.w.Write(b); err != nil {
		return 0, err
	}
	return len(text), nil
}
