// Command servers is a cluster of three machines with ordinary servers. Its harness
// uses them while machines and links fail, and prints what it sees.
package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand"
	"net"
	"net/http"
	"os"
	"strings"
	"syscall"
	"time"
	"unsafe"

	"example.com/servers/abi"
)

func call(op, a, b uintptr) int {
	r, _, err := syscall.Syscall(abi.Trap, op, a, b)
	if err != 0 {
		fmt.Fprintln(os.Stderr, "call", op, err)
		os.Exit(1)
	}
	return int(r)
}

func main() {
	if call(abi.OpWho, 0, 0) == 1 {
		harness()
		return
	}
	for _, to := range []string{"a:9", "b:9", "c:9"} {
		go count(to)
	}
	go countWith()
	go echoDatagrams()
	fmt.Println(http.ListenAndServe(":80", http.HandlerFunc(echo)))
}

func echo(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/slow" {
		time.Sleep(time.Second)
	}
	io.Copy(w, r.Body)
}

func echoDatagrams() {
	c, err := net.ListenPacket("udp", ":53")
	for b := make([]byte, 1500); err == nil; {
		n, from, _ := c.ReadFrom(b)
		_, err = c.WriteTo(b[:n], from)
	}
	fmt.Println(err)
}

// count sends numbers to a machine for a short time.
func count(to string) {
	for start := time.Now(); time.Since(start) < time.Second/5; {
		c, err := net.Dial("tcp", to)
		if err != nil {
			continue
		}
		var b []byte
		for i := range 100000 {
			b = binary.LittleEndian.AppendUint64(b, uint64(i))
		}
		for len(b) > 0 && err == nil {
			n := min(len(b), 1+rand.Intn(50000))
			_, err = c.Write(b[:n])
			b = b[n:]
			time.Sleep(time.Duration(rand.Intn(5)) * time.Millisecond)
		}
		c.Close()
	}
}

// countWith checks the numbers that come. It reads each by a system call, so that
// others often want to use the network at the same time.
func countWith() {
	l, err := net.Listen("tcp", ":9")
	for err == nil {
		var c net.Conn
		if c, err = l.Accept(); err != nil {
			break
		}
		go func() {
			var b [8]byte
			for i := uint64(0); ; i++ {
				if _, err := io.ReadFull(c, b[:]); err != nil {
					return
				}
				if n := binary.LittleEndian.Uint64(b[:]); n != i {
					fmt.Println("got", n, "instead of", i)
					os.Exit(1)
				}
			}
		}()
	}
	fmt.Println(err)
}

func harness() {
	const a, b, s = 1 << 1, 1 << 2, int64(time.Second)
	plan := &abi.Plan{Machines: 3, Names: [abi.Machines][abi.NameSize]byte{1: {'a'}, 2: {'b'}, 3: {'c'}}}
	plan.Planned = uint64(copy(plan.Faults[:], []abi.Fault{
		{Kind: abi.Partition, From: a, To: 1, At: 2 * s, Until: 5 * s}, // to the harness
		{Kind: abi.Kill, From: a, At: 10 * s},
		{Kind: abi.PowerCut, From: b, At: 10 * s},
	}))
	call(abi.OpPlan, uintptr(unsafe.Pointer(plan)), 0)
	call(abi.OpBoot, 1, 0)
	call(abi.OpBoot, 2, 0)
	http.DefaultTransport.(*http.Transport).DialContext = (&net.Dialer{KeepAlive: 2 * time.Second}).DialContext
	start := time.Now()
	at := func(second int) { time.Sleep(time.Duration(second)*time.Second - time.Since(start)) }

	at(1)
	post("http://a/", 20<<20)
	ask("a:53")
	at(3)
	post("http://a/", 10) // the answer is lost at 3, 3.2, 3.6 and 4.4 seconds
	at(9)
	go post("http://a/slow", 10) // the machine says that it closes
	lost := make(chan bool)
	go func() {
		post("http://b/slow", 10) // it says nothing: we ask every 2 seconds whether it is there
		close(lost)
	}()
	at(11)
	post("http://a/", 10)
	at(12)
	call(abi.OpBoot, 1, 0)
	call(abi.OpBoot, 2, 0)
	<-lost
	post("http://a/", 10)
}

// post prints how the echo of a body comes, and after which time.
func post(url string, size int) {
	body, start := bytes.Repeat([]byte("0123456789"), size/10), time.Now()
	r, err := http.Post(url, "text/plain", bytes.NewReader(body))
	if err == nil {
		var echo []byte
		if echo, err = io.ReadAll(r.Body); err == nil && !bytes.Equal(echo, body) {
			err = fmt.Errorf("another body, of %d bytes", len(echo))
		}
	}
	fmt.Println(url, time.Since(start).Round(time.Second/10), err)
}

func ask(server string) {
	c, err := net.Dial("udp", server)
	if err == nil {
		fmt.Fprint(c, "question")
	}
	b := make([]byte, 100)
	n, err := c.Read(b)
	fmt.Println(server, strings.ToUpper(string(b[:n])), err)
}
