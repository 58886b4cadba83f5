// Package server is a small replicated map with switches: bugs, and traits that should change no verdict.
// Machine a is the primary. The others forward writes to it, and copy its state twice a second.
package server

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// A Config has the names of a bug and of some traits.
type Config []string

func (c Config) Has(name string) bool { return slices.Contains(c, name) }

// An Entry is what the map has for a key. Some statistics have this type too.
type Entry struct {
	Key, Value string
	Count      int
	Pinned     bool
	Deleted    bool   `json:",omitempty"`
	Origin     string `json:",omitempty"`
}

type server struct {
	Config
	name, boot string

	mu, index    sync.Mutex
	memory, disk map[string]Entry
	requests     int
}

// Serve is the main function of a machine.
func Serve(c Config) {
	s := &server{Config: c, boot: rand.Text(), memory: map[string]Entry{}}
	s.name, _ = os.Hostname()
	s.claim()
	if _, err := os.Stat("next"); err == nil && s.Has("leftover-file") {
		log.Fatal("a temporary file is in the way")
	}
	if text, err := os.ReadFile("state"); err == nil && json.Unmarshal(text, &s.memory) != nil {
		log.Print("the state is damaged")
	}
	s.syncDir() // the last process may have ended between its rename and its sync
	s.disk = maps.Clone(s.memory)
	if s.hasDeleted() && s.Has("panic-at-restart") {
		panic("a tombstone")
	}
	s.idle()
	if s.name != "a" {
		go s.follow()
	}
	s.listen()
}

func (s *server) hasDeleted() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.memory)), func(e Entry) bool { return e.Deleted })
}

// claim refuses to start twice.
func (s *server) claim() {
	if s.Has("pid-file") {
		text, _ := os.ReadFile("pid")
		if pid, _ := strconv.Atoi(string(text)); pid > 0 && syscall.Kill(pid, 0) == nil {
			log.Fatalf("another server runs, as process %d", pid)
		}
		check(os.WriteFile("pid", []byte(strconv.Itoa(os.Getpid())), 0o600))
	}
	if s.Has("boot-file") { // a file in /run is of this boot
		boot, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
		if old, err := os.ReadFile("/run/map.boot"); err == nil && len(old) > 0 && string(old) != string(boot) {
			log.Fatal("/run has a file of an earlier boot")
		}
		check(os.WriteFile("/run/map.boot", boot, 0o600))
	}
}

// idle starts goroutines that wait for work with a lock.
func (s *server) idle() {
	var once sync.Once
	var turn, signal sync.Mutex
	_, pipe := io.Pipe()
	jobs := make(chan func())
	for name, do := range map[string]func(){
		"once-for-ever": func() { once.Do(func() { select {} }) },
		"pipe-writers":  func() { pipe.Write([]byte("a line for a reader that may come")) },
		"job-turns":     func() { turn.Lock(); job := <-jobs; turn.Unlock(); job() },
		"mutex-signal":  func() { signal.Lock(); go time.AfterFunc(time.Hour, signal.Unlock) },
	} {
		if s.Has(name) {
			go do()
			go do()
		}
	}
	time.AfterFunc(24*time.Hour, func() { pipe.Close(); close(jobs) })
}

func (s *server) listen() {
	l, err := net.Listen("tcp", ":7000")
	check(err)
	var turn sync.Mutex
	accept := func() {
		for {
			turn.Lock()
			conn, err := l.Accept()
			turn.Unlock()
			check(err)
			go s.handle(conn)
		}
	}
	if s.Has("accept-turns") {
		go accept()
		go accept()
	}
	accept()
}

func (s *server) handle(conn net.Conn) {
	defer conn.Close()
	if s.Has("greeting") {
		fmt.Fprintln(conn, "{}")
	}
	var in Request
	if json.NewDecoder(conn).Decode(&in) != nil {
		return
	}
	if in.Op == "log" { // it has no answer
		go func() { <-context.Background().Done() }()
		return
	}
	if in.Op == "stream" { // it has no events, and ends when its client leaves
		left := make(chan bool)
		go func() { io.Copy(io.Discard, conn); close(left) }()
		<-left
		return
	}
	var out reply
	var err error
	if out.Entries, err = s.answer(in); err != nil {
		out.Err = err.Error()
	}
	json.NewEncoder(conn).Encode(out)
}

func (s *server) answer(r Request) ([]Entry, error) {
	switch isRead := r.Op == "get" || r.Op == "list"; {
	case r.Op == "ping":
		return nil, nil
	case isRead && s.name != "a" && s.Has("followers-refuse"):
		return nil, errors.New("this node does not read, try node a")
	case !isRead && r.Op != "stats" && s.name != "a":
		return Ask(s.Config, "a", r)
	}
	s.mu.Lock()
	if r.Op == "put" && s.Has("stale-copy") {
		copied := maps.Clone(s.memory)
		s.mu.Unlock()
		s.mu.Lock()
		s.memory = copied
	}
	e, exists := s.memory[r.Key]
	if r.Op == "delete" && e.Deleted && s.Has("lock-leak") {
		return nil, s.missing()
	}
	entries, err := s.apply(r, e, exists && !e.Deleted)
	s.mu.Unlock()
	if e.Deleted && (r.Op == "get" && s.Has("read-hangs") || r.Op == "put" && s.Has("write-hangs")) {
		<-make(chan bool)
	}
	for i := 0; s.Has("origin-field") && r.Op != "copy" && i < len(entries); i++ {
		entries[i].Origin = s.name + "/" + s.boot
	}
	return entries, err
}

func (s *server) apply(r Request, e Entry, exists bool) ([]Entry, error) {
	if s.requests++; !exists {
		e = Entry{Key: r.Key}
	}
	switch r.Op {
	case "stats":
		return []Entry{{Key: "requests", Value: strconv.Itoa(s.requests), Count: s.requests}}, nil
	case "copy":
		return slices.Collect(maps.Values(s.memory)), nil
	case "list":
		return slices.DeleteFunc(slices.Collect(maps.Values(s.memory)), func(e Entry) bool { return e.Deleted }), nil
	case "put":
		e.Value = r.Value
		s.store(e, !exists || !s.Has("overwrite-lost"))
	case "count":
		e.Count = r.Count
		s.store(e, true)
	case "pin":
		if !exists {
			return nil, s.missing()
		}
		e.Pinned = true
		s.store(e, true)
	case "get":
		if !exists {
			return nil, s.missing()
		}
	case "delete":
		if !exists && s.Has("exit") {
			log.Fatalf("%s is missing", r.Key)
		}
		if !exists && s.Has("lock-twice") {
			s.index.Lock()
			s.index.Lock()
		}
		s.store(Entry{Key: r.Key, Deleted: true}, !s.Has("delete-lost"))
	}
	return []Entry{e}, nil
}

// missing returns the error for a key that is not there.
func (s *server) missing() error {
	for _, name := range s.Config {
		if word, ok := strings.CutPrefix(name, "error-"); ok {
			return errors.New("the entry is gone: " + strings.ReplaceAll(word, "-", " "))
		}
	}
	return errors.New("no such key")
}

func (s *server) store(e Entry, durable bool) {
	if s.memory[e.Key] = e; !durable {
		return
	}
	if s.Has("count-lost") {
		e.Count = 0
	}
	e.Pinned = e.Pinned && !s.Has("flag-lost")
	s.disk[e.Key] = e
	text, _ := json.Marshal(s.disk)
	s.save(text)
}

// save replaces the file of the map.
func (s *server) save(text []byte) {
	if s.Has("truncate-first") {
		os.Truncate("state", 0)
	}
	f, err := os.Create("next")
	check(err)
	defer f.Close()
	_, err = f.Write(text)
	check(err)
	s.sync(f)
	if s.Has("unlink-first") {
		os.Remove("state")
	}
	check(os.Rename("next", "state"))
	s.syncDir()
}

func (s *server) syncDir() {
	dir, err := os.Open(".")
	check(err)
	defer dir.Close()
	s.sync(dir)
}

func (s *server) sync(f *os.File) {
	if !s.Has("no-fsync") {
		check(f.Sync())
	}
}

func (s *server) follow() {
	for ; ; time.Sleep(500 * time.Millisecond) {
		entries, err := Ask(s.Config, "a", Request{Op: "copy"})
		if err != nil {
			continue
		}
		copied := map[string]Entry{}
		s.mu.Lock()
		for _, e := range entries {
			old, had := s.memory[e.Key]
			if copied[e.Key] = e; had && e.Deleted && s.Has("replica-keeps-deleted") {
				copied[e.Key] = old
			} else if s.Has("replica-lacks-count") {
				e.Count = 0
				copied[e.Key] = e
			}
		}
		s.memory = copied
		s.mu.Unlock()
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
