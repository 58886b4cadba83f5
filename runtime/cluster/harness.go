package cluster

import (
	"fmt"
	"io"
	"math/rand"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// patience is for checks that do not return.
const patience = time.Minute

// A harness is the process of machine 0: it starts the machines, works as their
// clients, and checks.
type harness struct {
	*Cluster
	*plan
	began []time.Duration // when each machine was started last

	checking sync.Mutex // a check may wait, though it should not
	doing    string     // the check in hand
	healed   bool       // clients do no more
	off      int        // the machine that does not come back by itself, once it has died
	returned bool       // some client has done something
}

// lead is the run. It ends with os.Exit.
func (c *Cluster) lead() {
	f := ownFolder()
	input, err := f.schedule()
	must(err)
	s := c.read(input)
	h := &harness{Cluster: c, plan: c.plan(s), began: make([]time.Duration, 1+len(c.machines))}
	c.planned = h.plan
	must(start(h.plan.shared()))
	must(observe(f))
	for m := range c.machines {
		must(boot(1+m, &c.machines[m].Program))
	}
	go h.listen()
	for _, do := range c.clients {
		go h.work(do, s.pause)
	}
	time.AfterFunc(h.end+2*c.Recovery+patience, h.stuck)
	for _, f := range h.faults {
		sleepUntil(f.at)
		if text := h.describe(f); text != "" {
			fmt.Fprintf(os.Stderr, "event %d: %s\n", s.number(f.at), text)
			h.check(c.always)
		}
	}
	sleepUntil(h.end)
	fmt.Fprintln(os.Stderr, "all faults are over")
	h.healed = true
	time.Sleep(time.Second) // what goes wrong while they recover is noticed, too
	for len(h.clients) > 0 && !h.returned {
		time.Sleep(time.Second) // until the harness is stuck
	}
	if h.off != 0 {
		for _, check := range c.without {
			h.await(check)
		}
		h.start(h.off)
		h.end = now()
	}
	for _, check := range c.finally {
		h.await(check)
	}
	h.check(c.always)
	os.Exit(0)
}

// start starts a machine again.
func (h *harness) start(m int) {
	fmt.Fprintln(os.Stderr, "start", h.names[m])
	h.began[m] = now()
	must(boot(m, &h.machines[m-1].Program))
}

// await makes a check until it holds, or until the cluster had all the time that it has
// to recover.
func (h *harness) await(c check) {
	for {
		h.doing = c.name
		err := c.holds()
		h.doing = ""
		if err == nil {
			return
		}
		if now() >= h.end+h.Recovery {
			h.fail(c.name, err.Error())
			return
		}
		time.Sleep(200 * time.Millisecond)
	}
}

func sleepUntil(at time.Duration) { time.Sleep(at - now()) }

// must ends a run that cannot go on because of the simulation itself.
func must(err error) {
	if err != nil {
		panic("cluster: " + err.Error())
	}
}

// work is a client.
func (h *harness) work(do func(), pause time.Duration) {
	for !h.healed {
		do()
		h.returned = true
		h.check(h.always)
		time.Sleep(time.Duration(rand.Int63n(int64(2 * pause))))
	}
}

// check ends the run if something does not hold.
func (h *harness) check(list []check) {
	h.checking.Lock()
	defer h.checking.Unlock()
	for _, c := range list {
		h.doing = c.name
		if err := c.holds(); err != nil {
			h.fail(c.name, err.Error())
		}
		h.doing = ""
	}
}

// fail ends the run, unless the failure is known.
func (c *Cluster) fail(check, detail string) {
	if text := check + ": " + detail; c.passes(text) {
		fmt.Fprintln(os.Stderr, "known:", text)
		return
	}
	end(check, detail)
}

// end ends the run with a failure.
func end(check, detail string) {
	fmt.Fprintf(os.Stderr, "violated: %s: %s\n", check, detail)
	must(os.WriteFile(ownFolder().result(), []byte(check+"\n"+detail), 0o600))
	os.Exit(1)
}

// stuck ends a run that does not end by itself.
func (h *harness) stuck() {
	what := "a client or check"
	if h.doing != "" {
		what = "the check " + h.doing
	}
	end(harnessCheck, fmt.Sprintf("%s has not returned for %v (give it a timeout)\n%s", what, patience, ownStacks()))
}

// ownStacks are those of the goroutines that run clients and checks.
func ownStacks() string {
	buf := make([]byte, 1<<20)
	var own []string
	for _, stack := range strings.Split(string(buf[:runtime.Stack(buf, true)]), "\n\n") {
		for _, f := range []string{"await", "check", "work"} {
			if strings.Contains(stack, "cluster.(*harness)."+f+"(") {
				own = append(own, stack)
			}
		}
	}
	return strings.TrimSpace(strings.Join(own, "\n\n"))
}

// listen receives what machines say, and that they have ended.
func (h *harness) listen() {
	l := new(letter)
	for {
		text, err := hear(l)
		must(err)
		from, at := int(l.From), time.Duration(l.At)
		if l.Kind == abi.MailGone {
			h.ended(from, at, text)
			continue
		}
		i := strings.IndexByte(text, 0)
		topic, m := text[:i], Message{Machine: h.names[from], At: at, Text: text[i+1:]}
		h.heard[topic] = append(h.heard[topic], m)
		fmt.Fprintf(os.Stderr, "%s says %s: %s\n", m.Machine, topic, m.Text)
		h.check(h.always)
	}
}

// The checks that every cluster has.
const (
	exitCheck    = "no machine ends by itself"
	harnessCheck = "the harness ends in order"
)

// ended starts a machine again, if it may have ended.
func (h *harness) ended(m int, at time.Duration, cause string) {
	back := h.back(m, at)
	if strings.HasPrefix(cause, "kill") || strings.HasPrefix(cause, "power") {
		fmt.Fprintln(os.Stderr, h.names[m], "is down")
	} else {
		fmt.Fprintf(os.Stderr, "%s has ended: %s\n", h.names[m], cause)
		if cause == "exit 1" && ownFolder().failed() { // by Violated
			os.Exit(1)
		}
		if !h.MayExit && !h.brokenDisk(m, h.began[m], at) {
			h.fail(exitCheck, h.names[m]+": "+cause+whyExit(cause))
		}
		back += time.Second
	}
	if back >= forever {
		h.off = m
		return
	}
	go func() {
		sleepUntil(back)
		h.start(m)
	}()
}

// whyExit says what has probably happened when a server ends as if all were well.
func whyExit(cause string) string {
	if cause != "exit 0" {
		return ""
	}
	return " (its main has returned: make it log the error of what should go on, as log.Fatal does)"
}

func init() {
	if os.Getenv(abi.EnvProgram) != "" {
		must(observe(ownFolder()))
	}
}

// serve is the process of a machine. It ends with main.
func (c *Cluster) serve(number int) {
	if name, err := os.Hostname(); err != nil || number > len(c.machines) || c.machines[number-1].name != name {
		panic("cluster.Fuzz: its function describes other machines each time (it may not use what changes, such as random numbers)")
	}
	must(observe(ownFolder()))
	c.machines[number-1].Main()
	os.Exit(0)
}

// A folder has the files of a run. They are real for all machines.
type folder string

func ownFolder() folder { return folder(os.Getenv(abi.EnvRun)) }

// schedule is the input of the run, in the memory that the longest one needs.
func (f folder) schedule() ([]byte, error) {
	file, err := os.Open(f.input())
	if err != nil {
		return nil, err
	}
	defer file.Close()
	data := make([]byte, maxInput)
	n, err := io.ReadFull(file, data)
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		err = nil
	}
	return data[:n], err
}

// failed reports whether somebody has found a check that does not hold.
func (f folder) failed() bool {
	_, err := os.Stat(f.result())
	return err == nil
}

func (f folder) file(name string) string { return string(f) + "/" + name }
func (f folder) input() string           { return f.file("input") }
func (f folder) result() string          { return f.file("result") }    // the check that does not hold
func (f folder) output() string          { return f.file("output") }    // of all machines
func (f folder) touched() string         { return f.file("touched") }   // see observe
func (f folder) report() string          { return f.file("report") }    // of the simulation on each process
func (f folder) annotated() string       { return f.file("annotated") } // t if annotations are to be printed, or f
func (f folder) machines() string        { return f.file("machines") }  // of the simulation
