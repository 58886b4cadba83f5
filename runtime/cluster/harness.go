package cluster

import (
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// patience is for checks that do not return.
const patience = time.Minute

// A harness is the process of machine 0: it starts the machines, injects the faults, works
// as their clients, and checks. One of its goroutines runs at a time, so they need no locks.
type harness struct {
	*Cluster
	plan
	states
	head     *abi.Head
	desk     *desk
	script   *script
	shared   *abi.Plan
	reporter *reporter
	lives    [1 + maxMachines]life
	changed  chan struct{} // closed when what a goroutine may wait for has changed
	end      time.Duration // of the faults

	checking  sync.Mutex // a check may wait, though it should not
	doing     string     // the check in hand
	healed    bool       // clients do no more
	returned  bool       // some client has done something
	impatient bool       // clients no longer wait for machines to be ready
}

// lead is the run. It ends with os.Exit.
func (c *Cluster) lead() {
	h, err := c.newHarness()
	must(err)
	h.bootAll()
	go h.listen()
	for _, do := range c.clients {
		go h.work(do, h.script.think)
	}
	h.end = h.play()
	time.AfterFunc(h.end-now()+2*c.Recovery+patience, h.stuck)
	sleepUntil(h.end - lead)
	h.healAll()
	sleepUntil(h.end)
	lifecycle(faultsOver)
	h.recover()
	os.Exit(0)
}

func (c *Cluster) newHarness() (h *harness, err error) {
	h = &harness{Cluster: c, plan: plan{names: c.roster()}, changed: make(chan struct{})}
	if h.shared, err = share(nil); err != nil {
		return nil, err
	}
	h.head = headOf(h.shared)
	h.desk = deskOf(h.head)
	h.script = &h.desk.script
	first := &abi.Plan{Machines: uint64(len(c.machines)), Watch: h.script.watch}
	for k, name := range h.names {
		copy(first.Names[k][:], name)
	}
	if _, err = share(first); err != nil {
		return nil, err
	}
	c.running = h
	h.reporter, err = observe(ownFolder(), c.OneProcess)
	return h, err
}

// recover makes the checks that hold after the faults.
func (h *harness) recover() {
	h.healed = true
	time.Sleep(time.Second) // what goes wrong while they recover is noticed, too
	h.checkReady()
	for len(h.clients) > 0 && !h.returned {
		time.Sleep(time.Second) // until the harness is stuck
	}
	if lost := h.lost(); lost != 0 {
		for _, check := range h.without {
			h.await(check)
		}
		h.release(lost, now())
		h.end = now()
		h.checkReady()
	}
	for _, check := range h.finally {
		h.await(check)
	}
	h.check(h.always)
}

// notify wakes all who are in awaitChange.
func (h *harness) notify() {
	close(h.changed)
	h.changed = make(chan struct{})
}

// awaitChange waits for the next notify, or until some time.
func (h *harness) awaitChange(until time.Duration) {
	changed, timer := h.changed, time.NewTimer(until-now())
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	}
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

// work is a client.
func (h *harness) work(do func(), pause time.Duration) {
	h.awaitReady()
	for first := true; first || !h.healed; first = false {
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
func (c *Cluster) fail(check, detail string) { c.failIn(check, "", detail) }

// failIn is fail with a state, which tells the failures of one check apart.
func (c *Cluster) failIn(check, state, detail string) {
	if text := check + ": " + detail; c.passes(text) || state != "" && c.passesIn(check, state) {
		record(abi.Record{Kind: abi.RecordSaid}, "", "known: "+text)
		return
	}
	endIn(check, state, detail)
}

// passesIn reports whether the key of a failure is known, also as earlier releases had it.
func (c *Cluster) passesIn(check, gist string) bool {
	return c.known != nil && (c.passes(ijon.ViolationKey(check, gist)) || c.passes(ijon.ViolationKey(check, formerGist(gist, c.roster()))))
}

// end ends the run with a failure.
func end(check, detail string) { endIn(check, "", detail) }

func endIn(check, state, detail string) {
	record(abi.Record{Kind: abi.RecordViolation}, "", check+": "+detail)
	must(os.WriteFile(ownFolder().result(), []byte(check+"\n"+state+"\n"+detail), 0o600))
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

// listen receives what machines say, which states they visit, and that they have ended.
func (h *harness) listen() {
	for l := new(letter); ; {
		text, err := hear(l)
		must(err)
		switch from, at := int(l.From), time.Duration(l.At); l.Kind {
		case abi.MailGone:
			h.ended(from, at, text)
		case abi.MailVisit:
			h.visited(from, at-abi.MinLatency, parseSighting(text))
		case abi.MailLine:
			h.sawLine(from, text)
		default:
			h.told(from, at, text)
		}
	}
}

func (h *harness) told(from int, at time.Duration, text string) {
	i := strings.IndexByte(text, 0)
	topic, m := text[:i], Message{Machine: h.names[from], At: at, Text: text[i+1:]}
	h.heard[topic] = append(h.heard[topic], m)
	record(abi.Record{Kind: abi.RecordSaid}, m.Machine, m.Machine+" says "+topic+": "+m.Text)
	h.check(h.always)
}

func init() {
	if os.Getenv(abi.EnvProgram) != "" {
		_, err := observe(ownFolder(), false)
		must(err)
	}
}

// serve is the process of a machine. It ends with main.
func (c *Cluster) serve(number int) {
	if name, err := os.Hostname(); err != nil || number > len(c.machines) || c.machines[number-1].name != name {
		panic("cluster.Fuzz: its function describes other machines each time (it may not use what changes, such as random numbers)")
	}
	_, err := observe(ownFolder(), false)
	must(err)
	c.machines[number-1].Main()
	os.Exit(0)
}
