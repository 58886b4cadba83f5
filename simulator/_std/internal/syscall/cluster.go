package kernel

import (
	"net/netip"
	"path"
	"syscall"
	"time"
	"unsafe"
)

// The calls with which a program speaks to the simulation: syscall.Syscall(Cluster, op, a, b).
const Cluster = 0x696a

const (
	opWho    = iota // 1 + number of this machine; 0: there is no cluster
	opPlan          // a []uint64 at a with b words: machines and faults
	opBoot          // machine a, with the program at b, or 0
	opLast          // a func() func() at a is called when the process is to end; what it returns is the last thing that runs
	opTell          // a message at a with b bytes to machine 0
	opHear          // the next message on machine 0, to a buffer at a with b bytes
	opMark          // something rare happens here, or code runs at which the search is aimed, at place a
	opNow           // nanoseconds since the world began
	opAgree         // whether all machines have the same value for a key: both are at a; if not, b gets where another one was
	opOrders        // note interleavings in the table at a
	opRun           // a whole run in this process: the func() at a is the harness, the uint64 at b the seed
)

// whereBytes is the room for where and when another value was.
const whereBytes = 64

// A member is this machine as one of a cluster.
type member struct {
	k      *Kernel
	number int
	plan   []uint64
	last   func() func()
	ending bool

	paused, skewed time.Duration // until when

	packed  []byte   // memory for a message that is sent
	notices []notice // from machines to their harness, in the order in which they come
	more    chan struct{}

	early  []notice // packets that the network has, and that arrive later
	latest arrival  // the packet with data that it got last

	pids [maxMachines]int // of the machines, which machine 0 has started

	// Both are nil if the machine is a process.
	run   *run
	group unsafe.Pointer
}

const maxMachines = 32

// self is the machine that this process is. Without a cluster it has nothing but its kernel.
var self member

// join makes this a machine of a cluster.
func (m *member) join(n *Network, number int, plan []uint64) {
	m.number, m.plan, m.more = number, plan, make(chan struct{}, 1)
	n.Number, n.Least, n.Label = m.number, least, true
	n.Start = time.Now().Add(-time.Duration(simNow()))
	n.Wire = func(to int, at time.Duration, message []byte) {
		if p := parsePacket(message); p.kind == packetData || p.kind == packetDatagram {
			simReportPacket(int32(number), int32(to), int64(at), p.data)
		}
		m.post(to, at, kindNet, message)
	}
	n.Faults = m.faults()
	m.k = n.Machine(m.name(m.number), machineAddr(m.number))
	if number > 0 {
		m.know()
		m.k.Rare = func() { m.rare(0) }
		m.root()
	}
	go m.takeMail()
}

// root gives the machine a folder for its files, in that of the run.
func (m *member) root() {
	_, _, shared := simReports()
	run := path.Dir(shared)
	if err := m.k.Root(run+"/disk-"+m.name(m.number), run); err != nil {
		println("ijongo: a folder for machine", m.name(m.number), "in", run, err.Error())
		syscall.Exit(2)
	}
}

// least is the least that a packet takes from machine to machine, as the runtime has it.
const least = 100 * time.Microsecond

func machineAddr(machine int) netip.Addr {
	if machine == 0 {
		machine = 100
	}
	return netip.AddrFrom4([4]byte{10, 0, 0, byte(machine)})
}

// The plan: the number of machines, four words for the name of each, and six for each fault.
const nameWords, faultWords = 4, 6

// mostFaults is how many there are usually at most.
const mostFaults = 1201

func (m *member) name(machine int) string {
	if machine == 0 {
		return "harness"
	}
	b := (*[8 * nameWords]byte)(unsafe.Pointer(&m.plan[1+(machine-1)*nameWords]))[:]
	for i, c := range b {
		if c == 0 {
			return string(b[:i])
		}
	}
	return string(b)
}

func (m *member) machines() int { return int(m.plan[0]) }

// faults returns all faults. It takes the same memory for each plan, as what comes late in it
// may change nothing before.
func (m *member) faults() []Fault {
	all := make([]Fault, 0, mostFaults)
	for i := 0; m.planned(i).Kind != 0; i++ {
		all = append(all, *m.planned(i))
	}
	return all
}

// planned is a fault where the machines share it.
func (m *member) planned(i int) *Fault {
	return (*Fault)(unsafe.Pointer(&m.plan[1+m.machines()*nameWords+i*faultWords]))
}

// know makes this machine know the others, and what will happen to it.
func (m *member) know() {
	for i := 0; i <= m.machines(); i++ {
		if i != m.number {
			m.k.net.Remote(i, m.name(i), machineAddr(i))
		}
	}
	m.paused, m.skewed = forever, forever
	go m.suffer()
}

// call is what a program asks of the simulation itself.
func (m *member) call(a Args) (int, error) {
	if m.plan == nil {
		return 0, nil
	}
	switch a.A {
	case opWho:
		return 1 + m.number, nil
	case opPlan:
		words := unsafe.Slice((*uint64)(pointer(a.B)), int(a.C))
		if m.number != 0 || len(words)+faultWords > len(m.plan) {
			return 0, syscall.EINVAL
		}
		copy(m.plan, words)
		m.k.net.Faults = m.faults()
		m.know()
		return 0, nil
	case opBoot:
		return 0, m.boot(int(a.B), (*program)(pointer(a.C)))
	case opLast:
		m.last = *(*func() func())(pointer(a.B))
		return 0, nil
	case opTell:
		m.post(0, time.Duration(simNow())+least, kindTell, memory(a.B, a.C))
		return 0, nil
	case opHear:
		return m.hear(memory(a.B, a.C)), nil
	case opMark:
		m.rare(uint64(a.B))
		return 0, nil
	case opNow:
		return int(simNow()), nil
	case opOrders:
		simWatchOrders((*[1 << 16]uint64)(pointer(a.B)))
		return 0, nil
	case opRun:
		play(*(*uint64)(pointer(a.C)), *(*func())(pointer(a.B)))
		return 0, nil
	case opAgree:
		pair := (*[2]uint64)(pointer(a.B))
		return m.agree(pair[0], pair[1], memory(a.C, whereBytes)), nil
	}
	return 0, syscall.EINVAL
}

// agree notes the first value of a key, which is not 0. If there is another one already, it writes to b
// where and when that came, and returns the length of the text.
func (m *member) agree(key, value uint64, b []byte) int {
	table := simAgreed()
	if m.run != nil {
		m.run.agreed = true
	}
	for n := range 256 {
		switch e := &table[(key+uint64(n))%uint64(len(table))]; {
		case e[0] == 0:
			*e = [4]uint64{key, value, uint64(m.number), uint64(simNow())}
			return 0
		case e[0] == key && e[1] == value:
			return 0
		case e[0] == key:
			return copy(b, "on "+m.name(int(e[2]))+" at "+time.Duration(e[3]).Round(time.Microsecond).String())
		}
	}
	return 0 // there are so many that this one is not remembered
}

// A program is what the process of a machine is started with. Package runtime/cluster has
// the same type.
type program struct {
	file           string   // "": this one
	arguments, env []string // of another one; variables that this process does not have
	main           func()   // if all machines share this process
}

// boot starts the process of a machine: this one once more, with other names for what
// it writes, and a seed of its own, or another program.
func (m *member) boot(machine int, p *program) error {
	if m.number != 0 || machine < 1 || machine > m.machines() || simAlive(int32(machine)) {
		return syscall.EINVAL
	}
	if m.run != nil {
		return m.run.boot(machine, p)
	}
	if err := reap(m.pids[machine]); err != nil {
		return err
	}
	m.pids[machine] = 0
	boots := simStarts(int32(machine))
	report, trace, shared := simReports()
	seed, _, _ := simNetwork()
	seed ^= uint64(machine)<<32 | uint64(boots)
	suffix := "." + m.name(machine) + "." + decimal(int(boots))
	env := []string{"IJONGO_SEED=" + decimal(int(draw(&seed)>>1)), "IJONGO_MACHINE=" + decimal(machine) + ":" + shared}
	if report != "" {
		env = append(env, "IJONGO_REPORT="+report+suffix)
	}
	if trace != "" {
		env = append(env, "IJONGO_TRACE="+trace+suffix)
	}
	file, arguments := "/proc/self/exe", simArguments()
	if p != nil {
		env = append(env, p.env...)
		if p.file != "" {
			file, arguments = p.file, append([]string{path.Base(p.file)}, p.arguments...)
		}
	}
	for _, v := range syscall.Environ() {
		if len(v) < 12 || v[:12] != "IJONGO_SEED=" {
			env = append(env, v)
		}
	}
	pid, err := simStart(file, arguments, &syscall.ProcAttr{Env: env, Files: []uintptr{0, 1, 2}, Sys: &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}})
	if err != nil {
		simStartFails(int32(machine)) // or all would wait for it
		return err
	}
	m.pids[machine] = pid
	return nil
}

// reap waits until Linux has cleaned up after a process that has ended. Until then its locks
// on files are not free.
func reap(pid int) error {
	for pid != 0 {
		if _, err := raw(Args{Trap: syscall.SYS_WAIT4, A: uintptr(pid)}); err != syscall.EINTR {
			return err
		}
	}
	return nil
}
