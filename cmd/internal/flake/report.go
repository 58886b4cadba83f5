package flake

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"
)

// A Report is what a world writes about its run when it ends.
type Report struct {
	Disturbances []Disturbance
	Spots        []Spot
	Leaks        []string // nondeterministic inputs from outside the simulation
	timers       bool     // some were left when the tests were over
	Children     bool     // it has started processes; known only if the world is Shared

	Cause     string // exit, panic, deadlock, timeout, turns or leaks; empty if the process was killed
	Hash      string // of all decisions
	Turns     int
	Simulated time.Duration
	Drawn     int // disturbances drawn, also those that were left out
	Points    int // preemption points passed

	changesFiles bool        // outside its temporary directory
	moves        bool        // the binary can move strides, unlike that of an old bundle
	strides      []*Turn     // those that the world's move asks for
	errors       []testError // the first one of each test, and some later ones
}

// A testError is a call of Error or Fatal in package testing.
type testError struct {
	Failure
	at time.Duration
}

// A Disturbance is an injected delay or preemption of a goroutine.
type Disturbance struct {
	Number int
	At     time.Duration // in simulated time
	For    time.Duration // 0 for a preemption
	Start  Frame         // the function that the goroutine runs
	Stack  []Frame       // where it resumes, innermost first
	Where  Frame         // the innermost of these in the tested module, or else outside of the standard library, or Start
}

// A Frame is a function and a line in it.
type Frame struct {
	Func string
	Pos  string // file:line
}

// read reads the report of a run of b. It is empty if the process was killed.
func (r *Report) read(f *os.File, b *Binary) error {
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	text, err := readAt(f, 0, size)
	if err != nil {
		return err
	}
	text = text[:bytes.LastIndexByte(text, '\n')+1] // or it ends in the middle of a line
	n := 0
	for line := range bytes.Lines(text) {
		n++
		if err := r.add(strings.Split(strings.TrimSuffix(string(line), "\n"), "\t")); err != nil {
			return fmt.Errorf("%s:%d: %w", f.Name(), n, err)
		}
	}
	for i, d := range r.Disturbances {
		r.Disturbances[i].Where = cmp.Or(b.yours(d.Stack), d.Start)
	}
	return nil
}

// add adds a line of the report.
func (r *Report) add(fields []string) (err error) {
	number := func(s string) int {
		n, e := strconv.Atoi(s)
		err = errors.Join(err, e)
		return n
	}
	switch {
	case fields[0] == "delay" && len(fields) == 7:
		r.Disturbances = append(r.Disturbances, Disturbance{
			Number: number(fields[1]), At: time.Duration(number(fields[2])), For: time.Duration(number(fields[3])),
			Start: Frame{fields[4], fields[5]}, Stack: parseStack(fields[6]),
		})
	case fields[0] == "spot" && len(fields) >= 3:
		r.Spots = append(r.Spots, Spot{Name: uint32(number(fields[1])), Visits: uint32(number(fields[2])), Changed: len(fields) > 3})
	case fields[0] == "stride" && len(fields) == 5:
		var s *Turn
		s, err = parseTurn(strings.Join(fields[1:], "\t"))
		r.strides = append(r.strides, s)
	case fields[0] == "error" && len(fields) >= 4:
		text := strings.ReplaceAll(strings.Join(fields[3:], "\t"), "\x00", "\n")
		if said := transcribe("    " + text).complaints; len(said) > 0 {
			f := Failure{Outcome: Fail, Pos: said[0].pos, Message: said[0].text, Test: fields[2]}
			r.errors = append(r.errors, testError{f, time.Duration(number(fields[1]))})
		}
	case fields[0] == "timers":
		r.timers = true
	case fields[0] == "children":
		r.Children = true
	case fields[0] == "leak" && len(fields) == 2 && fields[1] == changesFiles:
		r.changesFiles = true
	case fields[0] == "leak" && len(fields) == 2:
		r.Leaks = append(r.Leaks, fields[1])
	case fields[0] == "end" && len(fields) >= 7:
		r.Cause, r.Hash = fields[1], fields[3]
		r.Turns, r.Simulated, r.Drawn = number(fields[4]), time.Duration(number(fields[5])), number(fields[6])
		if len(fields) > 7 {
			r.Points = number(fields[7])
		}
		r.moves = len(fields) > 8
	default:
		return fmt.Errorf("unknown line %q", strings.Join(fields, "\t"))
	}
	return err
}

// parseStack reads FUNC FILE:LINE;FUNC FILE:LINE.
func parseStack(s string) (stack []Frame) {
	for call := range strings.SplitSeq(s, ";") {
		if function, pos, ok := strings.Cut(call, " "); ok {
			stack = append(stack, Frame{function, pos})
		}
	}
	return stack
}
