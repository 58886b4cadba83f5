// Package net does with the network and with files what programs do. Each test
// logs what would differ between two ordinary runs.
package net

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// TestFixedPort fails if two processes run it at once on one network.
func TestFixedPort(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:7000")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	time.Sleep(time.Minute)
	go func() {
		c, err := l.Accept()
		if err == nil {
			io.Copy(c, c)
			c.Close()
		}
	}()
	c, err := net.Dial("tcp", "localhost:7000")
	if err != nil {
		t.Fatal(err)
	}
	start := time.Now()
	fmt.Fprintln(c, "echo")
	c.(*net.TCPConn).CloseWrite()
	answer, err := io.ReadAll(c)
	if string(answer) != "echo\n" || err != nil {
		t.Errorf("%q, %v", answer, err)
	}
	t.Log(c.LocalAddr(), time.Since(start))
}

func TestHTTP2(t *testing.T) {
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.Copy(w, r.Body)
	}))
	s.EnableHTTP2 = true
	s.StartTLS()
	defer s.Close()
	var all sync.WaitGroup
	for i := range 20 {
		all.Go(func() {
			body := strings.Repeat(fmt.Sprint(i), 100_000)
			r, err := s.Client().Post(s.URL, "text/plain", strings.NewReader(body))
			if err != nil {
				t.Error(err)
				return
			}
			defer r.Body.Close()
			got, err := io.ReadAll(r.Body)
			if err != nil || string(got) != body || r.ProtoMajor != 2 {
				t.Errorf("%d: %d bytes, HTTP/%d, %v", i, len(got), r.ProtoMajor, err)
			}
			t.Log(i)
		})
	}
	all.Wait()
}

func TestManyDials(t *testing.T) {
	l, err := net.Listen("tcp", ":0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close()
				fmt.Fprintln(c, c.RemoteAddr())
			}()
		}
	}()
	var all sync.WaitGroup
	for range 200 {
		all.Go(func() {
			c, err := net.Dial("tcp", l.Addr().String())
			if err != nil {
				t.Error(err)
				return
			}
			defer c.Close()
			line, err := bufio.NewReader(c).ReadString('\n')
			if err != nil || strings.TrimSpace(line) != c.LocalAddr().String() {
				t.Errorf("%q at %v: %v", line, c.LocalAddr(), err)
			}
			t.Log(line)
		})
	}
	all.Wait()
}

func TestUDP(t *testing.T) {
	a, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer a.Close()
	b, err := net.Dial("udp", a.LocalAddr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	p := make([]byte, 10)
	for i := range 5 {
		fmt.Fprint(b, i)
	}
	for range 5 {
		n, from, err := a.ReadFrom(p)
		if err != nil || from.String() != b.LocalAddr().String() {
			t.Errorf("from %v: %v", from, err)
		}
		t.Logf("%s", p[:n])
	}
	a.SetReadDeadline(time.Now().Add(time.Hour))
	if _, _, err := a.ReadFrom(p); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error(err)
	}
}

func TestErrors(t *testing.T) {
	for _, test := range []struct {
		address string
		want    error
	}{
		{"127.0.0.1:1", syscall.ECONNREFUSED},
		{"192.0.2.1:80", syscall.ENETUNREACH}, // nothing of the real network is there
	} {
		if _, err := net.Dial("tcp", test.address); !errors.Is(err, test.want) {
			t.Errorf("%s: %v, want %v", test.address, err, test.want)
		}
	}
	if _, err := net.LookupHost("example.com"); err == nil {
		t.Error("somebody knows example.com")
	}
}

func TestNames(t *testing.T) {
	name, err := os.Hostname()
	if err != nil {
		t.Fatal(err)
	}
	addrs, err := net.LookupHost(name)
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", net.JoinHostPort(addrs[0], "80"))
	if err != nil {
		t.Fatal(err)
	}
	l.Close()
	all, err := net.InterfaceAddrs()
	t.Log(name, addrs, all, err)
}

func TestUnixSocket(t *testing.T) {
	name := t.TempDir() + "/socket"
	for range 2 {
		l, err := net.Listen("unix", name)
		if err != nil {
			t.Fatal(err)
		}
		c, err := net.Dial("unix", name)
		if err != nil {
			t.Fatal(err)
		}
		c.Close()
		l.Close()
		if _, err := os.Stat(name); !errors.Is(err, os.ErrNotExist) {
			t.Error(err)
		}
	}
	if _, err := net.Dial("unix", name); !errors.Is(err, syscall.ENOENT) {
		t.Error(err)
	}
}

func TestFiles(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"b", "a", "c"} {
		if err := os.WriteFile(dir+"/"+name, nil, 0o666); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
	}
	d, err := os.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	list, err := d.Readdir(-1)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range list {
		t.Log(dir, f.Name(), f.ModTime(), f.Sys().(*syscall.Stat_t).Ino)
	}
}

func TestProcess(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(dir+"/x", []byte("text"), 0o666); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("sh", "-c", "cat; cat x; exit 3")
	cmd.Dir = dir
	cmd.Stdin = strings.NewReader("input and ")
	out, err := cmd.Output()
	if string(out) != "input and text" || cmd.ProcessState.ExitCode() != 3 {
		t.Errorf("%q, %v", out, err)
	}
	t.Log(os.Getpid(), cmd.Process.Pid, err)
}

func TestSignal(t *testing.T) {
	c := make(chan os.Signal, 1)
	signal.Notify(c, syscall.SIGTERM)
	defer signal.Stop(c)
	self, err := os.FindProcess(os.Getpid())
	if err != nil {
		t.Fatal(err)
	}
	if err := self.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	t.Log(<-c)
}

// BenchmarkRoundTrip sends one byte there and back.
func BenchmarkRoundTrip(b *testing.B) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	defer l.Close()
	go func() {
		if c, err := l.Accept(); err == nil {
			io.Copy(struct{ io.Writer }{c}, struct{ io.Reader }{c})
		}
	}()
	c, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	p := make([]byte, 1)
	b.ReportAllocs()
	for b.Loop() {
		c.Write(p)
		if _, err := io.ReadFull(c, p); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkCall makes a system call that says the same everywhere.
func BenchmarkCall(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		syscall.Seek(-1, 0, 0)
	}
}
