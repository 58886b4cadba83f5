package nsq

// These tests show bugs without ijongo. One that fails says that its bug is fixed.

import (
	"io"
	"net/http"
	"os"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nsqio/go-nsq"
	"github.com/nsqio/nsq/nsqd"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A hook is a logger that runs a function at each line that contains its key.
type hook map[string]func()

func (h hook) Output(_ int, line string) error {
	for text, f := range h {
		if strings.Contains(line, text) {
			f()
		}
	}
	return nil
}

// start starts an nsqd as its main package does.
func start(t *testing.T, dir string, memory int64, h hook, address string) *nsqd.NSQD {
	o := nsqd.NewOptions()
	o.DataPath, o.MemQueueSize, o.Logger, o.SyncTimeout = dir, memory, h, time.Hour
	o.TCPAddress, o.HTTPAddress = address, anyPort
	n, err := nsqd.New(o)
	check(t, err)
	check(t, n.LoadMetadata())
	check(t, n.PersistMetadata())
	done := make(chan error, 1)
	go func() { done <- n.Main() }()
	t.Cleanup(func() { n.Exit(); check(t, <-done) })
	request(t, n, "topic/create?topic=t", "")
	return n
}

const anyPort = "127.0.0.1:0"

func request(t *testing.T, n *nsqd.NSQD, path, body string) {
	t.Helper()
	resp, err := http.Post("http://"+n.RealHTTPAddr().String()+"/"+path, "text/plain", strings.NewReader(body))
	check(t, err)
	defer resp.Body.Close()
	if answer, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", path, answer, err)
	}
}

// subscribe starts a consumer that fails once for the body "x". The function returns the bodies that it
// finishes, until there is none for some time.
func subscribe(t *testing.T, n *nsqd.NSQD, config *nsq.Config, h hook) func(time.Duration) string {
	consumer, err := nsq.NewConsumer("t", "c", config)
	check(t, err)
	bodies := make(chan []byte, 10)
	consumer.SetLogger(h, nsq.LogLevelDebug)
	consumer.AddHandler(nsq.HandlerFunc(func(m *nsq.Message) error {
		if string(m.Body) == "x" && m.Attempts == 1 {
			return io.EOF
		}
		bodies <- m.Body
		return nil
	}))
	check(t, consumer.ConnectToNSQD(n.RealTCPAddr().String()))
	t.Cleanup(consumer.Stop)
	return func(patience time.Duration) (all string) {
		for {
			select {
			case body := <-bodies:
				all += string(body)
			case <-time.After(patience):
				return all
			}
		}
	}
}

// TestCreatedDuringExit creates a channel, and publishes to a new topic, while Exit runs. The control does so before.
func TestCreatedDuringExit(t *testing.T) {
	for _, control := range []bool{false, true} {
		var n *nsqd.NSQD
		create := func() {
			request(t, n, "channel/create?topic=t&channel=d", "")
			request(t, n, "pub?topic=u", "a")
		}
		dir := t.TempDir()
		if control {
			n = start(t, dir, 100, nil, anyPort)
			create()
		} else {
			n = start(t, dir, 100, hook{"NSQ: bye": create}, anyPort)
		}
		n.Exit()
		next := start(t, dir, 100, nil, anyPort)
		_, err := next.GetTopic("t").GetExistingChannel("d")
		if depth := next.GetTopic("u").Depth(); (err == nil) != control || (depth == 1) != control {
			t.Errorf("control %v: the new topic has %d messages, and looking up the channel returns %v", control, depth, err)
		}
	}
}

// survivors publishes a, b, c and so on to a disk queue, with a restart after each, and returns what is delivered
// in the end. After a kill nsqd starts with a copy of the queue's files.
func survivors(t *testing.T, restarts ...string) string {
	dir := t.TempDir()
	for i, how := range restarts {
		n := start(t, dir, 0, nil, anyPort)
		request(t, n, "pub?topic=t", string(rune('a'+i)))
		if how == "kill" {
			files := os.DirFS(dir)
			dir = t.TempDir()
			n.Lock() // keeps nsqd.dat from being replaced
			err := os.CopyFS(dir, files)
			n.Unlock()
			check(t, err)
		}
		n.Exit()
	}
	return subscribe(t, start(t, dir, 0, nil, anyPort), nsq.NewConfig(), nil)(2 * time.Second)
}

// TestKillBeforeFirstSync has a control in which the queue has a metadata file at the kill.
func TestKillBeforeFirstSync(t *testing.T) {
	if got, control := survivors(t, "kill", "stop"), survivors(t, "stop", "kill"); got != "b" || control != "ab" {
		t.Errorf("%q is delivered, and in the control %q", got, control)
	}
}

// TestSecondKill has a control with a clean shutdown between the kills.
func TestSecondKill(t *testing.T) {
	got, control := survivors(t, "stop", "kill", "kill", "stop"), survivors(t, "stop", "kill", "stop", "kill")
	if got != "abd" || control != "abcd" {
		t.Errorf("%q is delivered, and in the control %q", got, control)
	}
}

// TestConsumerStallsInBackoff restarts nsqd twice while its consumer is in backoff. The second connection is
// closing when RDY is redistributed. In the control it has closed before.
func TestConsumerStallsInBackoff(t *testing.T) {
	for control, want := range map[bool]string{false: "", true: "x"} {
		dir, config := t.TempDir(), nsq.NewConfig()
		config.BackoffMultiplier, config.LookupdPollInterval = time.Millisecond, 50*time.Millisecond
		config.RDYRedistributeInterval = 3 * time.Second
		resumed, connected, redistributed := make(chan bool, 9), make(chan bool, 9), make(chan bool, 9)
		closes := 0
		n := start(t, dir, 100, nil, anyPort)
		address := n.RealTCPAddr().String()
		received := subscribe(t, n, config, hook{
			"backoff timeout expired": func() { resumed <- true },
			"skip sending RDY":        func() { connected <- true },
			") redistributing RDY":    func() { redistributed <- true },
			"clean close complete": func() { // closing takes 100 ms, or as long as a handler runs
				if closes++; closes == 2 && !control {
					select {
					case <-redistributed:
					case <-time.After(5 * time.Second):
					}
				}
			},
		})
		request(t, n, "pub?topic=t", "x")
		<-resumed
		for range 2 {
			time.Sleep(100 * time.Millisecond)
			n.Exit()
			n = start(t, dir, 100, nil, address)
			select {
			case <-connected:
			case <-time.After(6 * time.Second):
			}
		}
		if got := received(7 * time.Second); got != want {
			t.Errorf("control %v: the consumer finishes %q, want %q", control, got, want)
		}
	}
}

// TestClosedConnectionIsRegistered restarts nsqd while ConnectToNSQD is delayed after its SUB. The code has no
// hook there, so the test holds the consumer's mutex. The control releases it before the connection has closed.
func TestClosedConnectionIsRegistered(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // the goroutine that unlocks goes on first
	for until, want := range map[string]int{"clean close complete": 0, "beginning close": 1} {
		dir, config := t.TempDir(), nsq.NewConfig()
		config.LookupdPollInterval, config.MaxInFlight = 50*time.Millisecond, 3000 // logs a warning before SUB
		subscribed, connected := make(chan bool, 1), make(chan error)
		n := start(t, dir, 100, hook{"new channel": func() { subscribed <- true }}, anyPort)
		address := n.RealTCPAddr().String()
		consumer, err := nsq.NewConsumer("t", "c", config)
		check(t, err)
		mutex := (*sync.RWMutex)(reflect.ValueOf(consumer).Elem().FieldByName("mtx").Addr().UnsafePointer())
		consumer.SetLogger(hook{"max RDY count": sync.OnceFunc(mutex.Lock), until: sync.OnceFunc(mutex.Unlock)}, nsq.LogLevelInfo)
		consumer.AddHandler(nsq.HandlerFunc(func(*nsq.Message) error { return nil }))
		go func() { connected <- consumer.ConnectToNSQD(address) }()
		<-subscribed
		n.Exit()
		check(t, <-connected)
		request(t, start(t, dir, 100, nil, address), "pub?topic=t", "a")
		time.Sleep(2 * time.Second)
		if s := consumer.Stats(); s.Connections != 1 || int(s.MessagesReceived) != want {
			t.Errorf("delayed until %q: %+v, want %d messages", until, s, want)
		}
		consumer.Stop()
	}
}

// TestTakenMessage shuts nsqd down when a consumer's pump has taken a message and not yet registered it. The code has
// no hook there, so the test holds the mutex of the messages in flight. In the control the pump gets to run before the flush.
func TestTakenMessage(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // the goroutine that unlocks goes on first
	for lead, want := range map[time.Duration]string{0: "", 200 * time.Millisecond: "a"} {
		var release func()
		dir := t.TempDir()
		n := start(t, dir, 100, hook{"CHANNEL(c): closing": func() { release(); time.Sleep(lead) }}, anyPort)
		channel := n.GetTopic("t").GetChannel("c")
		mutex := (*sync.Mutex)(reflect.ValueOf(channel).Elem().FieldByName("inFlightMutex").Addr().UnsafePointer())
		mutex.Lock()
		release = sync.OnceFunc(mutex.Unlock)
		time.AfterFunc(4*time.Second, release) // later, the scan for timeouts would block Exit
		before := subscribe(t, n, nsq.NewConfig(), nil)
		request(t, n, "pub?topic=t", "a")
		time.Sleep(500 * time.Millisecond)
		n.Exit()
		after := subscribe(t, start(t, dir, 100, nil, anyPort), nsq.NewConfig(), nil)
		if got := before(100*time.Millisecond) + after(time.Second); got != want {
			t.Errorf("the pump leads by %v: %q is delivered, want %q", lead, got, want)
		}
	}
}
