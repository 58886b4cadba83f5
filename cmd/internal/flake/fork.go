package flake

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A server is a test binary that has initialised its packages, and forks for each run.
type server struct {
	binary *Binary
	cmd    *exec.Cmd
	dir    string
	socket *os.File
	log    *os.File
	report *os.File
	prefix int64 // bytes that the initialisation has printed
}

// errNoFork says that each run of a binary needs a new process.
var errNoFork = errors.New("the initialisation cannot be shared")

// servers are those of a Scratch.
type servers struct {
	mu      sync.Mutex
	idle    []*server // least recently used first
	started int
	refused map[*Binary]bool
}

// mostIdle bounds the memory that servers hold.
const mostIdle = 32

// take returns a server of the binary for the caller alone.
func (p *servers) take(ctx context.Context, b *Binary) (*server, error) {
	p.mu.Lock()
	for i, s := range slices.Backward(p.idle) {
		if s.binary == b {
			p.idle = slices.Delete(p.idle, i, i+1)
			p.mu.Unlock()
			return s, nil
		}
	}
	p.started++
	number, refused := p.started, p.refused[b]
	p.mu.Unlock()
	if refused {
		return nil, errNoFork
	}
	s := &server{binary: b}
	err := s.start(ctx, number)
	if err == nil {
		return s, nil
	}
	if err == errNoFork {
		p.mu.Lock()
		p.refused[b] = true
		p.mu.Unlock()
	}
	return nil, errors.Join(err, s.close())
}

// put takes a server back.
func (p *servers) put(s *server) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.idle = append(p.idle, s); len(p.idle) <= mostIdle {
		return nil
	}
	oldest := p.idle[0]
	p.idle = slices.Delete(p.idle, 0, 1)
	return oldest.close()
}

// close ends the servers, none of which may be in use.
func (p *servers) close() (err error) {
	for _, s := range p.idle {
		err = errors.Join(err, s.close())
	}
	p.idle = nil
	return err
}

// forks reports whether runs of the binary can share its initialisation.
func (b *Binary) forks(ctx context.Context) (bool, error) {
	if !b.Forks {
		return false, nil
	}
	s, err := b.Scratch.servers.take(ctx, b)
	if errors.Is(err, errNoFork) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return true, b.Scratch.servers.put(s)
}

// sharedTemp is TMPDIR for the runs that share an initialisation, which may have read it. The
// simulated kernel keeps their files apart.
func (b *Binary) sharedTemp() string { return b.Scratch.name([]any{"temp", b.Package}) }

// removeTemp removes the temporary files of such a run, which it leaves if it crashes.
func (b *Binary) removeTemp(p *process) error {
	if p.orderly() {
		return nil
	}
	return lease.RemoveAll(filepath.Join(b.sharedTemp(), fmt.Sprint("ijongo-", 10_000_000+p.pid)))
}

// start starts the process and waits until it is ready.
func (s *server) start(ctx context.Context, number int) (err error) {
	b := s.binary
	if s.dir, err = b.Scratch.Folder("server", number); err != nil {
		return err
	}
	const flags = os.O_RDWR | os.O_CREATE | os.O_APPEND
	if s.log, err = os.OpenFile(filepath.Join(s.dir, "log"), flags, 0o600); err != nil {
		return err
	}
	if s.report, err = os.OpenFile(filepath.Join(s.dir, "report"), flags, 0o600); err != nil {
		return err
	}
	if err := os.MkdirAll(b.sharedTemp(), 0o700); err != nil {
		return err
	}
	var far *os.File
	if s.socket, far, err = socketPair(); err != nil {
		return err
	}
	env := append(World{Date: b.Date, Shared: true}.Environment(), "TMPDIR="+b.sharedTemp(), abi.EnvReport+"="+s.report.Name(), abi.EnvForks+"=1")
	cmd := b.command(ctx, b.arguments("^$", "off"), env, s.log)
	cmd.ExtraFiles = append(cmd.ExtraFiles, far)
	if err := errors.Join(cmd.Start(), far.Close()); err != nil {
		return err
	}
	s.cmd = cmd
	starting, cancel := context.WithTimeout(ctx, max(b.Wall, time.Minute))
	defer cancel()
	stop := context.AfterFunc(starting, s.kill)
	reply, err := s.receive()
	if !stop() && ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil || reply.Errno != 0 || starting.Err() != nil {
		return errNoFork // if the initialisation fails, an ordinary run says why
	}
	info, err := s.log.Stat()
	if err == nil {
		s.prefix = info.Size()
	}
	return err
}

func (s *server) receive() (r abi.ForkReply, err error) {
	return r, binary.Read(s.socket, binary.NativeEndian, &r)
}

// death says why the server has ended.
func (s *server) death() error {
	s.kill()     // it has closed its socket, and its children end with it
	s.cmd.Wait() // the state says more
	state := s.cmd.ProcessState
	s.cmd = nil
	return cmp.Or(crash.Process{State: state, OOMKills: s.binary.Scratch.oomKills}.Err(), fmt.Errorf("the server has ended: %v", state))
}

func (s *server) kill() { posix.Kill(-s.cmd.Process.Pid, syscall.SIGKILL) } // an error means that it has ended

// close ends the process and removes its files.
func (s *server) close() (err error) {
	if s.cmd != nil {
		s.kill()
		s.cmd.Wait() // it was killed
	}
	for _, f := range []*os.File{s.socket, s.log, s.report} {
		if f != nil {
			err = errors.Join(err, f.Close())
		}
	}
	if s.dir == "" {
		return err
	}
	return errors.Join(err, lease.RemoveAll(s.dir))
}

// fork makes a run in a fork of a server.
func (b *Binary) fork(ctx context.Context, r *Run, request string) error {
	s, err := b.Scratch.servers.take(ctx, b)
	if err != nil {
		return err
	}
	if err := s.run(ctx, r, request); err != nil {
		return errors.Join(err, s.close())
	}
	return b.Scratch.servers.put(s)
}

func forkRequest(w World, args []string) string {
	return strings.Join(append([]string{strconv.FormatUint(w.Seed, 10), w.String()}, args...), "\x00")
}

func (s *server) run(ctx context.Context, r *Run, request string) error {
	if err := errors.Join(s.log.Truncate(s.prefix), s.report.Truncate(0)); err != nil {
		return err
	}
	if _, err := s.socket.WriteString(request); err != nil {
		return fmt.Errorf("fork: %w", err)
	}
	next := func() (abi.ForkReply, error) {
		reply, err := s.receive()
		if err == io.EOF {
			err = s.death()
		}
		if err == nil && reply.Errno != 0 {
			err = syscall.Errno(reply.Errno)
		}
		if err != nil {
			err = fmt.Errorf("fork: %w", err)
		}
		return reply, err
	}
	forked, err := next()
	if err != nil {
		return err
	}
	p := process{binary: s.binary, simulated: true, forked: true, pid: int(forked.PID)}
	err = p.supervise(ctx, func() error {
		ended, err := next()
		p.status, p.cpu = posix.WaitStatus(uint32(ended.Status)), time.Duration(ended.CPU)
		return err
	})
	if err := errors.Join(err, s.binary.removeTemp(&p)); err != nil {
		return err
	}
	return r.collect(&p, s.log, s.report)
}
