// Package lock is a cluster of three servers whose bug is a combination lock: it takes a
// sequence of faults, each of a particular kind, on a particular machine, at a particular time.
//
// Server a runs rounds. In a round every server watches itself for 20 ms, and reports what it
// saw once it has recovered. If the reports are exactly those that the current step asks for,
// the next step's round follows at once. Anything else goes back to the first step: no fault,
// another fault, a second one, a crash between two rounds, or a recovery that takes over 5 s.
//
// The only annotation is the number of the step, at the moment when its window opens.
package lock

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"
)

// Names are the machines. The first coordinates.
var Names = []string{"a", "b", "c"}

const (
	port     = ":7000"
	window   = 20 * time.Millisecond  // in which a fault must begin; it must last until the end
	patience = 20 * time.Millisecond  // for an answer or an fsync
	retry    = 50 * time.Millisecond  // between attempts during a recovery
	recovery = 5 * time.Second        // the longest that keeps the progress
	rest     = 250 * time.Millisecond // before the first step
)

// A symptom is what a server saw in a round.
type symptom string

const (
	pending   symptom = "" // the server is still watching or recovering
	well      symptom = "well"
	crashed   symptom = "crashed"
	stopped   symptom = "stopped"
	paused    symptom = "paused"
	isolated  symptom = "isolated"
	diskError symptom = "disk-error"
	diskFull  symptom = "disk-full"
	diskSlow  symptom = "disk-slow"
	restarted symptom = "restarted" // outside a window
)

// combination is what each step asks for. No two are the same.
var combination = [...]struct {
	machine string
	symptom symptom
}{
	{"b", crashed}, {"a", paused}, {"c", isolated}, {"a", diskError}, {"c", crashed}, {"a", isolated},
	{"b", paused}, {"a", crashed}, {"c", diskFull}, {"b", isolated}, {"c", stopped}, {"c", paused},
}

// MaxSteps is the length of the longest combination.
const MaxSteps = len(combination)

// A Server is one of the three.
type Server struct {
	Name   string
	Steps  int    // of the combination, at most MaxSteps
	Opened func() // is called when the last one is taken

	mu     sync.Mutex
	step   int // of the current round
	report symptom
}

// Serve recovers from the last crash and answers requests.
func (s *Server) Serve() error {
	conn, err := net.ListenPacket("udp", port)
	if err != nil {
		return err
	}
	last, step := recall()
	go s.stopOnSignal()
	go func() {
		s.recover(last)
		if s.Name == Names[0] {
			s.coordinate(step)
		}
	}()
	buf := make([]byte, 64)
	for {
		n, from, err := conn.ReadFrom(buf)
		if err != nil {
			return err
		}
		request := string(buf[:n])
		go func() { conn.WriteTo([]byte(s.answer(request)), from) }() // the caller times out if it is lost
	}
}

// coordinate runs rounds for ever. It first finishes that of the given step, unless it is 0.
func (s *Server) coordinate(step int) {
	for {
		if step == 0 || !taken(step) {
			step = 0
			time.Sleep(rest)
		}
		if step == s.Steps {
			s.Opened()
			return
		}
		step++
		if count(askAll(fmt.Sprint("watch ", step)), "ok") < len(Names) {
			step = 0
			continue
		}
		//ijon:max step
		time.Sleep(window + patience)
	}
}

// taken waits for the reports of a round, and compares them with the combination.
func taken(step int) bool {
	want := combination[step-1]
	for end := time.Now().Add(recovery); time.Now().Before(end); time.Sleep(retry) {
		reports := askAll("report")
		if count(reports, string(pending)) == 0 {
			return symptom(reports[want.machine]) == want.symptom && count(reports, string(well)) == len(Names)-1
		}
	}
	return false
}

func (s *Server) answer(request string) string {
	var step int
	if _, err := fmt.Sscanf(request, "watch %d", &step); err == nil {
		return s.begin(step)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch request {
	case "report":
		return string(s.report)
	case "step":
		return fmt.Sprint(s.step)
	}
	return "ok"
}

// begin opens a window, unless the server is ill already.
func (s *Server) begin(step int) string {
	s.mu.Lock()
	ready := s.report != pending
	s.step, s.report = step, pending
	s.mu.Unlock()
	if !ready {
		return "busy"
	}
	if seen := remember(crashed, step); seen != well {
		go s.recover(seen)
		return "ill"
	}
	opened := time.Now()
	go func() { s.recover(watch(opened)) }()
	return "ok"
}

// watch waits until the window closes, and examines the server.
func watch(opened time.Time) symptom {
	time.Sleep(time.Until(opened.Add(window)))
	late := time.Since(opened) > window+window/4
	switch disk := remember(restarted, 0); {
	case late:
		return paused
	case disk != well:
		return disk
	case count(askAll("ping"), "ok") <= 1:
		return isolated
	}
	return well
}

// recover publishes a symptom as soon as it is over.
func (s *Server) recover(seen symptom) {
	for seen != well && (remember(restarted, 0) != well || count(askAll("ping"), "ok") < len(Names)) {
		time.Sleep(retry)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.report = seen
}

func (s *Server) stopOnSignal() {
	term := make(chan os.Signal, 1)
	signal.Notify(term, syscall.SIGTERM)
	<-term
	if last, step := recall(); last == crashed {
		remember(stopped, step)
	}
	os.Exit(0)
}

const stateFile = "state"

// remember stores what the next start has to report. It returns the health of the disk.
func remember(ifEnded symptom, step int) symptom {
	began := time.Now()
	f, err := os.Create(stateFile)
	if err == nil {
		_, err = fmt.Fprintln(f, ifEnded, step)
		err = errors.Join(err, f.Sync(), f.Close())
	}
	switch {
	case errors.Is(err, syscall.ENOSPC):
		return diskFull
	case err != nil:
		return diskError
	case time.Since(began) > patience:
		return diskSlow
	}
	return well
}

// recall returns what was stored. A missing or torn file is from outside a window.
func recall() (last symptom, step int) {
	text, _ := os.ReadFile(stateFile)
	if _, err := fmt.Sscanln(string(text), &last, &step); err != nil {
		return restarted, 0
	}
	return last, step
}

// Ask sends a request to a server. The answer is empty if none comes in time.
func Ask(name, request string) string {
	conn, err := net.Dial("udp", name+port)
	if err != nil {
		return ""
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(patience))
	if _, err := conn.Write([]byte(request)); err != nil {
		return ""
	}
	buf := make([]byte, 64)
	n, _ := conn.Read(buf)
	return string(buf[:n])
}

// askAll asks all servers at once, the caller included.
func askAll(request string) map[string]string {
	var mu sync.Mutex
	var wg sync.WaitGroup
	answers := map[string]string{}
	for _, name := range Names {
		wg.Go(func() {
			answer := Ask(name, request)
			mu.Lock()
			defer mu.Unlock()
			answers[name] = answer
		})
	}
	wg.Wait()
	return answers
}

func count(answers map[string]string, answer string) (n int) {
	for _, a := range answers {
		if a == answer {
			n++
		}
	}
	return n
}
