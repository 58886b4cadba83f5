// Package register is a value that several servers keep, so that it is there as long as
// most of them are. It is the register of Attiya, Bar-Noy and Dolev ("Sharing memory
// robustly in message-passing systems", JACM 1995) over HTTP, an ordinary server that
// knows nothing of ijongo.
//
//	PUT /register   writes a value: a version and a text, such as "7 hello"
//	GET /register   reads the one with the highest version
//
// Any server takes a request, and asks all of them at /copy.
package register

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A Server is one of the servers.
type Server struct {
	Servers []string // addresses of all, such as a:8080
	File    string   // for the copy of this one

	// Repair makes who reads a value give it to a majority first. Without that, who reads
	// next may get an older one.
	Repair bool

	mu   sync.Mutex
	copy value
}

type value struct {
	version int
	text    string
}

func parse(s string) value {
	version, text, _ := strings.Cut(s, " ")
	n, _ := strconv.Atoi(version) // nothing is version 0
	return value{n, text}
}

func (v value) String() string { return strconv.Itoa(v.version) + " " + v.text }

// Serve loads the copy and answers requests.
func (s *Server) Serve(address string) error {
	b, err := os.ReadFile(s.File)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	s.copy = parse(string(b))
	mux := http.NewServeMux()
	mux.HandleFunc("GET /copy", answer(s.load))
	mux.HandleFunc("PUT /copy", answer(s.store))
	mux.HandleFunc("GET /register", answer(s.read))
	mux.HandleFunc("PUT /register", answer(s.write))
	return http.ListenAndServe(address, mux)
}

// answer is a handler: the body of a request is a value, and so is that of the answer.
func answer(do func(value) (value, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		v, err := do(parse(string(body)))
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		io.WriteString(w, v.String())
	}
}

func (s *Server) read(value) (newest value, err error) {
	copies, err := s.majority("GET", value{})
	for _, v := range copies {
		if v.version > newest.version {
			newest = v
		}
	}
	if err == nil && s.Repair {
		return s.write(newest)
	}
	return newest, err
}

func (s *Server) write(v value) (value, error) {
	_, err := s.majority("PUT", v)
	return v, err
}

// majority sends a request to all servers and waits until most of them have answered.
func (s *Server) majority(method string, v value) (copies []value, err error) {
	type result struct {
		value
		error
	}
	results := make(chan result, len(s.Servers))
	for _, server := range s.Servers {
		go func() {
			v, err := Do(method, "http://"+server+"/copy", v.String())
			results <- result{parse(v), err}
		}()
	}
	for range s.Servers {
		r := <-results
		if r.error != nil {
			err = r.error
			continue
		}
		if copies = append(copies, r.value); len(copies) > len(s.Servers)/2 {
			return copies, nil
		}
	}
	return nil, fmt.Errorf("no majority: %w", err)
}

func (s *Server) load(value) (value, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.copy, nil
}

// store keeps a value if it is newer. It is on the disk before anybody hears of it.
func (s *Server) store(v value) (value, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if v.version <= s.copy.version {
		return v, nil
	}
	if err := save(s.File, v.String()); err != nil {
		return v, err
	}
	s.copy = v
	return v, nil
}

// save replaces a file, as a whole or not at all.
func save(name, text string) error {
	f, err := os.Create(name + ".new")
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := os.Rename(name+".new", name); err != nil {
		return err
	}
	dir, err := os.Open(".")
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

var client = http.Client{Timeout: time.Second}

// Do makes a request and returns the body of the answer.
func Do(method, url, body string) (string, error) {
	request, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	response, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	b, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, bytes.TrimSpace(b))
	}
	return string(b), err
}
