package kernel

import (
	abi "internal/runtime"
	"net/netip"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// A member is this machine as one of a cluster.
type member struct {
	k      *Kernel
	number int
	plan   *abi.Plan
	last   func() func()
	ending bool
	main   uint32 // the number of the goroutine of abi.OpMain, or 0

	suffering

	packed  []byte   // memory for a message that is sent
	notices []notice // from machines to their harness, in the order in which they come
	more    chan struct{}

	early []notice // packets that the network has, and that arrive later

	pids [abi.Machines]int // of the machines, which machine 0 has started

	// Both are nil if the machine is a process.
	run   *run
	group unsafe.Pointer
}

// self is the machine that this process is. Without a cluster it has nothing but its kernel.
var self member

// join makes this a machine of a cluster.
func (m *member) join(n *Network, number int, plan *abi.Plan) {
	m.number, m.plan, m.more = number, plan, make(chan struct{}, 1)
	n.Number, n.Least, n.Label = m.number, least, true
	n.Start = time.Now().Add(-time.Duration(simNow()))
	n.Wire = func(to int, at time.Duration, message []byte) {
		p := parsePacket(message)
		m.reportPacket(to, at, p)
		m.creditPacket(to, at, &p)
		m.post(to, at, abi.MailPacket, message)
	}
	m.wake = make(chan struct{}, 1)
	n.Faults = m.faults(make([]Fault, 0, abi.MaxFaults))
	m.k = n.Machine(m.name(m.number), machineAddr(m.number))
	if simJournals() {
		m.k.Journal = writeEntry
	}
	run, inRun := syscall.Getenv(abi.EnvRun)
	if inRun {
		m.frameOutput()
	}
	source, sealed := syscall.Getenv(abi.EnvSource)
	if sealed {
		m.k.sealHost(source, run)
	}
	if name := simArguments()[0]; sealed || number > 0 && !strings.Contains(name, "/") {
		m.k.files.installed = abi.ProgramDir + path.Base(name)
	}
	if texts, ok := syscall.Getenv(abi.EnvSigns); ok {
		m.watchOutput(texts)
	}
	m.k.Spared = spared
	if number > 0 {
		m.know()
		m.k.Rare = func() { m.wasRare = true }
		m.k.Did = func(call string) { m.did = call }
		m.k.Report = m.reportDisk
		m.root()
	} else if inRun && m.run == nil {
		m.k.files.tree.own = run + "/temporary" // where a snapshot keeps them
	} else if sealed {
		m.k.files.tree.own = run + "/temporary-run" // the host's /tmp may be read-only
	}
	simWatchLocks(noteCycle)
	simGoKeeper(m.takeMail)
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

// least is the minimum latency between two machines.
const least = abi.MinLatency * time.Nanosecond

func machineAddr(machine int) netip.Addr {
	if machine == 0 {
		machine = 100
	}
	return netip.AddrFrom4([4]byte{10, 0, 0, byte(machine)})
}

func (m *member) name(machine int) string {
	if machine == 0 {
		return "harness"
	}
	name := m.plan.Names[machine][:]
	return string(name[:slices.Index(name, 0)])
}

func (m *member) machines() int { return int(m.plan.Machines) }

// faults appends all faults so far. The list has room for all, so that its size does not
// show what is to come.
func (m *member) faults(all []Fault) []Fault {
	for _, f := range m.plan.Faults[:m.plan.Planned] {
		all = append(all, faultOf(f))
	}
	return all
}

func faultOf(f abi.Fault) Fault {
	return Fault{FaultKind(f.Kind), f.From, f.To, time.Duration(f.At), time.Duration(f.Until), f.Arg}
}

// know makes this machine know the others, and what will happen to it.
func (m *member) know() {
	for i := 0; i <= m.machines(); i++ {
		if i != m.number {
			m.k.net.Remote(i, m.name(i), machineAddr(i))
		}
	}
	m.born = time.Duration(simNow()) // the program may exit before suffer gets a turn
	simGoKeeper(m.suffer)
}

// call is what a program asks of the simulation itself.
func (m *member) call(a Args) (int, error) {
	if m.plan == nil {
		return 0, nil
	}
	switch a.A {
	case abi.OpWho:
		return 1 + m.number, nil
	case abi.OpVersion:
		return abi.Version, nil
	case abi.OpPlan:
		return 0, m.share((*abi.Plan)(pointer(a.B)), (**abi.Plan)(pointer(a.C)))
	case abi.OpPublish:
		m.publish(time.Duration(a.B))
		return 0, nil
	case abi.OpVisit:
		m.visit(memory(a.B, a.C))
		return 0, nil
	case abi.OpResume:
		resume := (*abi.Resume)(pointer(a.C))
		m.post(int(a.B), time.Duration(resume.At), abi.MailResume, bytesOf(resume))
		return 0, nil
	case abi.OpRecord:
		texts := (*[2]string)(pointer(a.C))
		return 0, m.record(*(*abi.Record)(pointer(a.B)), texts[0], texts[1])
	case abi.OpAwait:
		simAwaitCue(int64(a.B))
		return 0, nil
	case abi.OpCue:
		simGiveCue()
		return 0, nil
	case abi.OpBoot:
		return 0, m.boot(int(a.B), (*abi.Program)(pointer(a.C)))
	case abi.OpLast:
		m.last = *(*func() func())(pointer(a.B))
		return 0, nil
	case abi.OpTell:
		m.post(0, time.Duration(simNow())+least, abi.MailTell, memory(a.B, a.C))
		return 0, nil
	case abi.OpHear:
		return m.hear(memory(a.B, a.C)), nil
	case abi.OpMark:
		m.rare(uint64(a.B), false)
		return 0, nil
	case abi.OpAside:
		simAside(*(*func())(pointer(a.B)))
		return 0, nil
	case abi.OpHide:
		if a.B == 1 {
			simHide()
		} else {
			simShow()
		}
		return 0, nil
	case abi.OpDiskCalls:
		onDiskCall = *(*func(int, uint64))(pointer(a.B))
		return 0, nil
	case abi.OpCallSite:
		simDescribeCall((*abi.CallSite)(pointer(a.B)))
		return 0, nil
	case abi.OpJournal:
		return journalCall((*abi.Entry)(pointer(a.B))), nil
	case abi.OpCredit:
		simBeginCredit((*abi.Crediting)(pointer(a.B)))
		return 0, nil
	case abi.OpRequest:
		return int(simRequest()), nil
	case abi.OpWorkFor:
		return 0, assignRequest(a.B, a.C == 1)
	case abi.OpExamine:
		m.post(int(a.B), time.Duration(simNow())+least, abi.MailExamine, []byte{byte(a.C)})
		return 0, nil
	case abi.OpDescribe:
		return m.describe(memory(a.B, a.C)), nil
	case abi.OpMain:
		m.main = simGoroutine()
		return 0, nil
	case abi.OpCalls:
		onCall = *(*func(abi.Call) abi.Spare)(pointer(a.B))
		return 0, nil
	case abi.OpWhere:
		*(*abi.Where)(pointer(a.B)) = where()
		return 0, nil
	case abi.OpNow:
		return int(simNow()), nil
	case abi.OpRun:
		play(*(*uint64)(pointer(a.C)), *(*func())(pointer(a.B)))
		return 0, nil
	case abi.OpAgree:
		pair := (*[2]uint64)(pointer(a.B))
		return m.agree(pair[0], pair[1], memory(a.C, abi.WhereSize))
	}
	return 0, syscall.EINVAL
}

// share makes a plan that of the run, and says where the machines have it. Either may be nil.
func (m *member) share(plan *abi.Plan, where **abi.Plan) error {
	if where != nil {
		*where = m.plan
	}
	if plan == nil {
		return nil
	}
	if m.number != 0 {
		return syscall.EINVAL
	}
	*m.plan = *plan
	m.refresh()
	m.know()
	return nil
}

// agree notes the first value of a key, which is not 0. If there is another one already, it writes to b
// where and when that came, and returns the length of the text. ENOSPC says that the table has no room for the key.
func (m *member) agree(key, value uint64, b []byte) (int, error) {
	if m.run != nil {
		m.run.agreed = true
	}
	switch e := findAgreed(simAgreed(), key); {
	case e == nil:
		return 0, syscall.ENOSPC
	case e.Key == 0:
		*e = abi.Agreed{Key: key, Value: value, Machine: uint64(m.number), At: simNow()}
	case e.Value != value:
		return copy(b, "on "+m.name(int(e.Machine))+" at "+time.Duration(e.At).Round(time.Microsecond).String()), nil
	}
	return 0, nil
}

// findAgreed returns the entry of a key, a free one for it, or nil. It probes ever longer prefixes
// of the table, as each page that is in use costs every machine a fault and every branch a copy.
func findAgreed(table []abi.Agreed, key uint64) *abi.Agreed {
	for size := len(table) >> 6; size <= len(table); size *= 4 {
		probes, spread := 8, 0
		if size == len(table) { // a key that begins in a full prefix has to get out of it
			probes, spread = 256, 40502 // any large even number
		}
		for n := range probes {
			if e := &table[(key+uint64(n+n*n*spread))%uint64(size)]; e.Key == key || e.Key == 0 {
				return e
			}
		}
	}
	return nil
}

// boot starts the process of a machine: this one once more, with other names for what
// it writes, and a seed of its own, or another program.
func (m *member) boot(machine int, p *abi.Program) error {
	if m.number != 0 || machine < 1 || machine > m.machines() || simAlive(int32(machine)) {
		return syscall.EINVAL
	}
	if m.run != nil {
		return m.run.boot(machine, p)
	}
	if err := reap(m.pid(machine)); err != nil {
		return err
	}
	m.pids[machine] = 0
	boots := simStarts(int32(machine))
	report, trace, shared := simReports()
	seed, _, _ := simNetwork()
	seed ^= uint64(machine)<<32 | uint64(boots)
	suffix := "." + m.name(machine) + "." + decimal(int(boots))
	env := []string{abi.EnvSeed + "=" + decimal(int(draw(&seed)>>1)), abi.EnvMachine + "=" + decimal(machine) + ":" + shared, dateVariable()}
	if report != "" {
		env = append(env, abi.EnvReport+"="+report+suffix)
	}
	if trace != "" {
		env = append(env, abi.EnvTrace+"="+trace+suffix)
	}
	file, arguments := "/proc/self/exe", simArguments()
	if p != nil {
		env = append(env, p.Env...)
		if p.File != "" {
			file, arguments = p.File, append([]string{path.Base(p.File)}, p.Args...)
		}
	}
	for _, v := range syscall.Environ() {
		if !strings.HasPrefix(v, abi.EnvSeed+"=") {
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
