package flake

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
)

// A Turn is one line of a trace: a scheduling step in which a goroutine resumes.
type Turn struct {
	Number    int
	Goroutine string        `json:"-"`
	At        time.Duration // in simulated time
	Stack     []Frame       `json:"-"`
	Where     Frame         // the innermost call in the tested module, or else outside of the standard library
}

// A Split is the first turn in which two runs differ. Either may have ended. Last is the
// turn before that.
type Split struct {
	One, Other *Turn
	Last       *Turn `json:"-"`
}

// split runs a test in two worlds and compares the turns. It returns nil if
// they are the same.
func (t *Test) split(ctx context.Context, one, other World) (s *Split, err error) {
	key := []any{"trace", t.Binary.Package, t.pattern()}
	defer t.Binary.Scratch.reserve(key)()
	dir, err := t.Binary.Scratch.Folder(key...)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, lease.RemoveAll(dir)) }()
	var traces [2]*bufio.Reader
	for i, w := range []World{one, other} {
		path := filepath.Join(dir, fmt.Sprint(i))
		if _, err := t.runAs(ctx, w, job{trace: path}); err != nil {
			return nil, err
		}
		f, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		defer f.Close() // it is only read
		traces[i] = bufio.NewReader(f)
	}
	if _, s, err = Compare(traces[0], traces[1]); s != nil {
		t.Binary.locate(s.One)
		t.Binary.locate(s.Other)
	}
	return s, err
}

// locate finds where a goroutine goes on, if there is a turn.
func (b *Binary) locate(t *Turn) {
	if t != nil && len(t.Stack) > 0 {
		t.Where = cmp.Or(b.yours(t.Stack), t.Stack[0])
	}
}

// Compare returns how many turns two traces share, and where they part, which is nil if they
// are the same.
func Compare(one, other *bufio.Reader) (turns int, s *Split, err error) {
	for last := ""; ; turns++ {
		x, errX := one.ReadString('\n')
		y, errY := other.ReadString('\n')
		for _, err := range []error{errX, errY} {
			if err != nil && err != io.EOF {
				return turns, nil, err
			}
		}
		if x != y {
			s = new(Split)
			var errs [3]error
			s.One, errs[0] = parseTurn(x)
			s.Other, errs[1] = parseTurn(y)
			s.Last, errs[2] = parseTurn(last)
			return turns, s, errors.Join(errs[:]...)
		}
		if x == "" {
			return turns, nil, nil
		}
		last = x
	}
}

// parseTurn reads NUMBER, GOROUTINE, AT_NS and STACK, separated by tabs. There
// is no turn after the end of a trace.
func parseTurn(line string) (*Turn, error) {
	if line == "" {
		return nil, nil
	}
	fields := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
	if len(fields) != 4 {
		return nil, fmt.Errorf("unknown line %q in a trace", line)
	}
	number, err1 := strconv.Atoi(fields[0])
	at, err2 := strconv.ParseInt(fields[2], 10, 64)
	return &Turn{Number: number, Goroutine: fields[1], At: time.Duration(at), Stack: parseStack(fields[3])}, errors.Join(err1, err2)
}
