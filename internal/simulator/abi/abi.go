package abi

// The environment of a simulated process. Package simulator describes the values.
const (
	EnvPrefix  = "IJONGO_"
	EnvSeed    = EnvPrefix + "SEED"
	EnvWorld   = EnvPrefix + "WORLD"
	EnvDisk    = EnvPrefix + "DISK"
	EnvReport  = EnvPrefix + "REPORT"
	EnvTrace   = EnvPrefix + "TRACE"
	EnvMachine = EnvPrefix + "MACHINE"
	EnvDate    = EnvPrefix + "DATE"
	EnvC       = EnvPrefix + "C"     // "real" leaves C code unsimulated
	EnvGuard   = EnvPrefix + "GUARD" // set for the process that kills children after a crash
)

// The environment of a cluster, which package cluster reads.
const (
	EnvRun      = EnvPrefix + "RUN"      // the directory of the run
	EnvSigns    = EnvPrefix + "SIGNS"    // texts, one a line: the harness gets the lines of the machine that have one
	EnvProgram  = EnvPrefix + "PROGRAM"  // set for a machine that is not the test binary
	EnvRecovery = EnvPrefix + "RECOVERY" // an upper bound on the time to recover
	EnvTurns    = EnvPrefix + "TURNS"    // the prefix of each process's EnvTrace
	EnvReuse    = EnvPrefix + "REUSE"    // all runs share a process, as in a search; for measurements
	EnvSource   = EnvPrefix + "SOURCE"   // the name below SourceRoot of the harness's directory; it hides the host's names
)

// What a cluster with EnvSource sees on every host.
const (
	SourceTop  = "/ijongo"
	SourceRoot = SourceTop + "/go/src/" // an import path follows
	ProgramDir = "/usr/bin/"
	User       = "ijongo"
	Home       = "/tmp" // the one directory that exists on every host, and in which no process of a run changes a real file

	// These links in the directory of the run lead to those of the harness and of its programs.
	PackageLink = "package"
	ProgramLink = "programs"

	// ReadsHost begins the leak of a machine that has opened a file of the host. The name follows.
	ReadsHost = "reads the host's file "
)

// Synced is a file in the directory "lost" of a machine that is down. It says that the machine's page cache has
// been written back.
const Synced = "/synced"

// Version is that of the calls and layouts below.
const Version = 18

// Trap is a system call that Linux does not have. A program calls the simulator with
// syscall.Syscall(Trap, op, a, b).
const Trap = 0x696a

// The operations of Trap.
const (
	OpWho     = iota // returns 1 + the number of this machine, or 0 outside a cluster
	OpPlan           // a *Plan, or nil: the harness copies it to Shared; b **Plan, or nil, gets where that is
	OpBoot           // starts machine a with the *Program b, which may be nil
	OpLast           // a *func() func(): called when the process begins to end; its result runs last
	OpTell           // sends the b bytes at a to the harness
	OpHear           // waits for a Notice and its text, in the b bytes at a; returns the size
	OpMark           // a rare operation (a is 0), or the place a that the search is aimed at
	OpNow            // returns the nanoseconds since the run began
	OpAgree          // a *[2]uint64, key and value; if the value differs, *[WhereSize]byte b gets where
	_                // OpVersion has to keep its number, so that any harness can ask
	OpRun            // plays a run in this process: a *func(), the harness, and b *uint64, the seed
	OpVersion        // returns Version
	OpPublish        // the harness has added or shortened faults of the shared Plan, from the instant a on
	OpVisit          // sends the b bytes at a, which begin with a Visit, to the harness
	OpResume         // the harness answers the Visit of machine a with the *Resume b
	OpRecord         // writes the *Record a with the name and text in the *[2]string b to standard error
	OpAside          // calls the *func() a in no simulated time, and without an effect on what is drawn
	OpAwait          // the harness blocks until OpCue, or until a nanoseconds after the run began
	OpCue            // ends that wait, if there is one

	OpHide      // hides the goroutine from the race detector if a is 1, and takes that back if it is 0
	OpDiskCalls // a *func(call int, stack uint64) follows each of DiskCalls on a server; see StackDepth
	OpCallSite  // completes the *CallSite a
	OpJournal   // returns 1 if the run keeps a journal, and then adds the *Entry a unless that is nil

	OpCredit  // the process follows requests and finds gaps from now on, for the *Crediting a
	OpRequest // returns the request of the goroutine
	OpWorkFor // the goroutine works for request a: for good if b is 1, and until it gets other work if b is 0

	OpExamine  // the harness asks machine a, which has to be up, for a MailExamined; with leaked goroutines if b is 1
	OpDescribe // writes such a text about the caller's machine to the b bytes at a; returns the size

	OpCalls // a *func(Call) Spare, or a pointer to nil, is called around each system call of this process
	OpWhere // completes the *Where a

	OpMain // the goroutine runs the main function of its machine; see RecordMain
)

// Limits of a cluster. Machine 0 is the harness.
const (
	Machines   = 32      // slots for machines
	NameSize   = 32      // of a machine's name, with a zero byte after it
	MaxFaults  = 1201    // of a run
	MaxMessage = 1 << 16 // bytes of OpTell
	WhereSize  = 64      // see OpAgree
	MaxSign    = 256     // bytes of a text in EnvSigns

	// MinLatency is the least time from one machine to another, in nanoseconds. Their
	// clocks never differ by more.
	MinLatency = 100_000

	// SharedSize is the size of the sparse file that holds Shared.
	SharedSize = 512 << 20

	// MailSize is how many bytes can be on the way to one machine.
	MailSize = 16<<20 - 64
)

// A FaultKind says what goes wrong on the machines From, or on the way from them to the
// machines To.
type FaultKind uint64

// The kinds of fault. Durations are in nanoseconds.
const (
	Partition  FaultKind = 1 + iota // packets are lost
	Slow                            // packets are delayed by Arg
	Kill                            // the process ends, and the kernel closes its sockets
	PowerCut                        // the machine stops, and may lose unsynced writes, by the seed Arg; see Loss
	Pause                           // the process does not run
	ClockSkew                       // the wall clock is off by Arg, which may be negative
	DiskError                       // writes and fsync fail with EIO
	DiskFull                        // writes fail with ENOSPC
	DiskSlow                        // fsync is delayed by Arg
	Reseed                          // what is random from At on follows from Arg
	RareKill                        // Kill, Arg after the next rare operation, or aimed place that To selects
	RarePower                       // PowerCut, likewise
	Lossy                           // Arg of 256 packets are lost, and as many datagrams duplicated
	Disconnect                      // streams are reset, as when a firewall forgets them
	Late                            // a goroutine is delayed by Arg after each such operation or place
	Terminate                       // SIGTERM, and Kill if the process still runs Arg later
	Jitter                          // each packet has a delay of its own; Arg is a Lateness, whose key is a seed
	SlowPacket                      // one packet is delayed; Arg is a Lateness, whose key is the packet's number
)

// A Lateness says which packets a fault delays, and by how much. It has a key in its upper 16 bits, and the
// longest delay in the rest. Each link numbers its packets from 1, from the beginning of the fault on.
type Lateness uint64

const latenessBits = 48

// NewLateness returns the Lateness with a key and a longest delay in nanoseconds, which is less than three days.
func NewLateness(key uint16, longest int64) Lateness {
	return Lateness(key)<<latenessBits | Lateness(longest)
}

// Longest returns the longest delay.
func (l Lateness) Longest() int64 { return int64(l & (1<<latenessBits - 1)) }

// Delay returns by how much a Jitter or SlowPacket fault delays the nth packet from one machine to another.
// It depends on nothing else, so a fault on fewer links, or a shorter fault, keeps the remaining delays.
func (l Lateness) Delay(kind FaultKind, from, to, nth int) int64 {
	key := uint64(l >> latenessBits)
	if kind == SlowPacket {
		if uint64(nth) != key {
			return 0
		}
		return l.Longest()
	}
	x := (key<<48 | uint64(from)<<40 | uint64(to)<<32 | uint64(uint32(nth))) * 0x9e3779b97f4a7c15 // splitmix64
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	x ^= x >> 31
	if x&1 == 0 { // half of the packets are on time, so that the protocol goes on and overtakes the rest
		return 0
	}
	const levels = 1000 // a round longest delay gives round delays
	return l.Longest() * int64(1+x>>1%levels) / levels
}

// A Loss is what a power cut loses of all that was not synced. The rest survives.
type Loss uint64

// The losses.
const (
	LoseBySeed Loss = iota
	LoseWrites      // writes and changes of length
	LoseAll         // these, and names
	LoseNames       // creates, renames and unlinks
	LoseTail        // the sector of each file that was written last
	LoseHead        // the sector of each file that was written first
)

// lossMark is in the upper 28 bits of a seed that stands for a Loss. The loss has the next 4, and its file the rest.
const lossMark = 0xd15c105

// Seed returns the Arg of a PowerCut that has this loss in the files of one name, or in all if that is "".
func (l Loss) Seed(file string) uint64 { return lossMark<<36 | uint64(l)<<32 | uint64(fileKey(file)) }

// LossOf returns the loss that a seed stands for, and whether it is for the file at a path.
func LossOf(seed uint64, path string) (l Loss, applies bool) {
	if seed>>36 != lossMark {
		return LoseBySeed, true
	}
	return Loss(seed >> 32 & 15), uint32(seed) == 0 || uint32(seed) == fileKey(path)
}

// fileKey hashes the last element of a path. It skips digits, because files are numbered differently in each run.
func fileKey(path string) (key uint32) {
	for i := len(path) - 1; i >= 0 && path[i] != '/'; i-- {
		key |= 1 << 31
		if c := path[i]; c < '0' || c > '9' {
			key = (key^uint32(c))*16777619 | 1<<31
		}
	}
	return key
}

// A Fault is injected from At until Until, in nanoseconds since the run began.
type Fault struct {
	Kind      FaultKind
	From, To  uint64 // sets of machines: bit 3 is machine 3
	At, Until int64
	Arg       uint64
	Step      int64 // of the scenario
}

// A Plan is the machines of a run and its faults.
type Plan struct {
	Machines uint64 // without the harness
	Planned  uint64 // how many of Faults are in use
	Names    [Machines][NameSize]byte
	Watch    Watch
	Examines Examines
	Trigger  Trigger // of the step that waits
	Faults   [MaxFaults]Fault
}

// Examines says when machines send a MailExamined without being asked. The zero value is never.
type Examines struct {
	Cycles     bool  // when a cycle of waits for locks forms
	LeastWait  int64 // at a crash or a SIGTERM, if a goroutine has waited for a lock for so long
	LeastGrace int64 // at the deadline of a SIGTERM that has left the process so much time

	Requests bool // one that is asked for also has a text if only a request is abandoned
}

// Watch says what machines are to observe throughout a run.
type Watch struct {
	Visits      bool       // the scenario names annotations
	Values      bool       // and values that are known as text only on request
	Census      bool       // write a Record for each visit
	Annotations bool       // write a Record for each annotation that has a new value
	Tracked     [16]uint64 // report each change of the states with these names
}

// A Trigger says at which visits a machine waits for the harness. Names and values are hashes.
type Trigger struct {
	Machines    uint64 // 0: no step waits
	Name, Value uint64 // the value 0 is any
	Group       uint64 // any new sample of this group
	Call        uint32 // 1 + the index in RareCalls
	Becomes     bool   // only if the value has changed

	// Before the instant Open, the first visit that a search wants makes itself the trigger.
	// From then on the run is the same as if the step had named it.
	Open  int64
	Calls uint32 // the wanted RareCalls, a bit for each
}

// A Visit is a machine's report of a state, a rare system call or a sample of a group.
type Visit struct {
	Name, Value uint64
	Group       uint64 // the bins of the sample follow, as int32
	By          uint64 // the instance
	Call        uint32
	Changed     bool // the instance has the value from now on
	Stops       bool // the machine stands still until it gets a Resume
}

// RareCalls are the kinds of system call that can be rare: those that take a name away or
// shorten a file, and the fsync of a directory or after a pause.
var RareCalls = [...]string{"fsync", "rename", "truncate", "unlink"}

// DiskCalls are the kinds of system call that change or sync a disk, rare or not.
var DiskCalls = [...]string{"fsync", "rename", "truncate", "unlink", "create", "write"}

// StackDepth is how many frames the hash of a stack covers. The hash 0 is unknown.
const StackDepth = 64

// A CallSite is where a function calls another.
type CallSite struct {
	PC, Callee uintptr // two frames, as runtime.Callers returns them

	Line    int // counted from the first of the function
	Nth, Of int // among its lines that call Callee by name, from 1; both are 0 for an indirect call
}

// CallSites remembers the results for each CallSite, across processes and runs. An entry is a hash of the call
// with Nth and Of in its two lowest bytes, or 0. A run does not depend on which entries it finds.
type CallSites [1 << 12]uint64

// A Where is a place in the code, and the goroutine that is there.
type Where struct {
	Stack     uint64 // a hash; see StackDepth
	Goroutine uint32
}

// A Call is a system call, as the function of OpCalls hears of it. That is called before each call, with
// an empty Kind, and its result applies to the call. It is called again if the call has changed or synced the
// disk, has sent or printed something, or has failed. A connect that is in progress has the Kind "connect".
type Call struct {
	Where
	Kind     string // one of DiskCalls, CallSend or CallPrint; of another call that has failed, its name
	Name, To string // the file or the other machine, if that is known; a rename's new name, or what a Selected call sends
	Errno    int

	// Of the last packet that a send or a connect has made:
	Packet int   // its number in a Jitter or SlowPacket fault, or 0
	Late   int64 // by how many nanoseconds faults delay it
}

// The kinds of Call that are not about a disk.
const (
	CallSend  = "send"
	CallPrint = "print"
)

// A Spare is a set of faults that a system call is spared.
type Spare uint8

// The faults that a call can be spared.
const (
	SpareLoss       Spare = 1 << iota // what it changes on the disk survives a power cut
	SpareDiskError                    // it meets no DiskError and no DiskFull
	SpareBrokenPipe                   // a write to a stream that has been reset seems to succeed

	Selected // the opposite of being spared: what the call sends meets the Selective faults too
)

// Selective in the To of a fault that loses or delays packets limits that fault to what Selected calls send.
// It limits a fault of a disk to Selected calls.
const Selective = 1 << 63

// Requests is the bound of a request's number. The request 0 is background work.
const Requests = 512

// Credit is what the servers of a run have done, and for which requests.
type Credit struct {
	Effects [Requests]Effects
	Packets [Machines]uint64 // with data, that each server has sent to other servers
	Answers [Machines]uint64 // the same, to the clients
	Timers  [32]Timer        // if there are more, those that are due first

	// In nanoseconds since the run began:
	LastAsked    int64 // when a client last connected to a server or sent to one
	LastAnswered int64 // when the data that a server sent last gets to the clients

	DiskFailed [Machines]int64 // when a call of each server last failed with EIO or ENOSPC
	UsesDisk   [Machines]bool  // whether each server has made one of DiskCalls
	Syncs      [Machines]bool  // whether each server has synced a file or a directory

	Calls [Requests]uint8 // how many calls of each request have not returned; the harness counts them

	Listened [Machines]int64 // when each server first waited for a connection or a datagram; the harness clears it at a start
	Felt     [MaxFaults]bool // whether each fault of a link or a disk has met a packet or a call

	// For each machine, the set of machines:
	SentTo    [Machines]uint64 // to which it has sent a datagram, a packet of a stream, or a message in memory
	Connected [Machines]uint64 // from which it has accepted a TCP connection

	// Timeouts has bit n if a server has set a timer, sleep or deadline of 2ⁿ to 2ⁿ⁺¹ nanoseconds.
	Timeouts uint64

	// Files has the first names of files that servers have changed, without their directories.
	Files [128]struct {
		Key      uint64 // LoseBySeed.Seed of the name, in which digits do not count; 0 in a free entry
		Machines uint64
		Name     [48]byte // its beginning
	}

	// Interrupted has the longest wait of each sort. If there are more sorts, it has the longest of those waits.
	Interrupted [32]InterruptedWait
}

// An InterruptedWait is a wait that was in progress when a fault crashed or stopped its server, and that might
// never have ended. Its goroutine waited for a lock, for a receiver, or in a request.
type InterruptedWait struct {
	Sort      uint64 // a hash of the calls of the goroutine, and of the lock holders that it waited for; 0 in a free entry
	At        int64  // the time of the crash, in nanoseconds since the run began
	Lasted    int64  // until then
	Fault     int32  // the index of the crash in the Plan
	AtLock    bool
	Abandoned bool // it was in a request whose client had gone
	Owes      bool // it had read a request, and had not answered
}

// Effects say what servers have done for a request.
type Effects struct {
	Wrote bool // a server has made one of DiskCalls
	Sent  bool // a server has sent data to another server
}

// A Timer is one that a server has set for a request. Its times are nanoseconds since the run began.
type Timer struct {
	Set, Due int64  // Due is 0 in a free entry, and has passed if the timer has fired
	Address  uint64 // tells the timers of a machine apart
	Machine  int32
	Request  int32
}

// The marks of a site, which is a place between two statements of the program.
const (
	MarkServer = 1 << iota // a server has visited it
	MarkGap                // it was the last site before a goroutine took a lock that it had released
)

// Crediting is the argument of OpCredit.
type Crediting struct {
	Credit *Credit
	Marks  []uint8 // by site; the simulator sets MarkGap

	// The simulator sets Visit, and the program calls it at each site. It returns the request of
	// the goroutine, and MarkServer or 0. It neither allocates nor grows the stack.
	Visit func(site int) (request uint16, marks uint8)
}

// A Resume lets a machine go on at an instant, and the goroutine of the Visit Delay later.
type Resume struct{ At, Delay int64 }

// These end the lines that the simulator prints about the confinement of child processes.
const (
	Confined      = " (children are confined)"      // it has refused something
	MaybeConfined = " (is that why it has failed?)" // a child has failed, and has not said why
)

// CalledByC is in each line that the simulator prints about what it cannot do for C code.
const CalledByC = " (called by C"

// The threads of C have IDs above ThreadIDs, which is far from those of child processes.
const ThreadIDs = 100_000

// RecordMark begins each Record.
const RecordMark = "\x00\xffij"

// A Record precedes each write of a machine to the output of a run, if EnvRun is set. A name
// and a text follow it.
type Record struct {
	Mark     [len(RecordMark)]byte
	Kind     uint8
	Machine  uint8 // 0 in OpRecord is the caller
	NameSize uint16
	TextSize uint32
	Step     int32
	At       int64 // 0 in OpRecord is now
	Count    uint32
	_        uint32
}

// The kinds of Record. Package wire describes most.
const (
	RecordPrinted = 1 + iota
	RecordAnnotation
	RecordSaid
	RecordInjected
	RecordLifecycle
	RecordViolation
	RecordTriggered // the trigger of Step has come, on the machine in the text
	RecordMissed    // it has come only Count times
	RecordVacant    // no machine holds the state that Step names
	RecordVisited
	RecordChanged
	RecordCapped
	RecordCalled
	RecordActed
	RecordStruck
	RecordOverflow // the machine has reached OutputLimit
	RecordCrash    // like the report of a panic, which has no Record
	RecordIdle     // Step has no effect on the machines in the name; Count says why
	RecordRace     // the race detector has printed the reports before it, which have no Record
	RecordPanic    // the stack of a recent panic of the goroutine that prints a line with a text of EnvSigns
	RecordMain     // the name is the stack of the goroutine of OpMain, when another one ends the process
)

// An Entry is a line of the journal: a log of the bytes that machines send, receive, write and
// read, and of what becomes of their files. Package wire describes the kinds and their fields.
type Entry struct {
	Kind, Note    string
	At            int64 // 0 is now
	Machine, Peer int
	ID            uint64 // of a stream or a file
	Number        int    // of an operation of the disk
	Name, To      string
	Offset, Size  int64
	Data          []byte
	Errno         int
}

// The kinds of Entry.
const (
	EntrySend     = "send"
	EntryDrop     = "drop"
	EntryArrive   = "arrive"
	EntryReceive  = "receive"
	EntryWrite    = "write"
	EntryStore    = "store"
	EntryRead     = "read"
	EntryMap      = "map"
	EntryTruncate = "truncate"
	EntrySync     = "sync"
	EntryIdleSync = "idle sync"
	EntryCreate   = "create"
	EntryLink     = "link"
	EntryUnlink   = "unlink"
	EntryRename   = "rename"
	EntryExchange = "exchange"
	EntryUndo     = "undo"
	EntryContents = "contents"
	EntryRevert   = "revert"
	EntryCorrupt  = "corrupt"
	EntryWipe     = "wipe"
	EntryEnd      = "end"
	EntryOverflow = "overflow"
	EntryValue    = "value" // of a failed check, as JSON in Data

	EntryUnwritten = "unwritten"
)

// JournalLimit is about how many bytes of entries a process writes before an EntryOverflow.
const JournalLimit = 48 << 20

// A Program is what a machine runs.
type Program struct {
	File string   // "" is the program of the harness
	Args []string // for File
	Env  []string // added to the environment of the harness
	Main func()   // if all machines share a process
}

// The first byte of a message between machines.
const (
	MailPacket  = iota // of the simulated network
	MailTell           // to the harness, from OpTell
	MailEnd            // from the harness: the run is over
	MailGone           // to the harness: the process has ended; the cause, a space and the exit code
	MailVisit          // to the harness, from OpVisit
	MailResume         // from the harness, a Resume
	MailPublish        // from the harness: faults have changed
	MailLine           // to the harness: a line with a text of EnvSigns

	MailExamine  // from the harness, by OpExamine
	MailExamined // to the harness: an occasion, and who waits for locks
)

// The occasions of a MailExamined. Its text has these lines for each goroutine that waits for a lock:
//
//	waiter GOROUTINE SINCE
//	holder GOROUTINE USE FUNCTION FILE:LINE
//
// A lock may have any number of holders. One that has ended is goroutine 0, and the position is where
// it has taken the lock. The line "heir GOROUTINE" follows an ended holder, and names the goroutine that has
// started it. A goroutine that waits for a channel, a WaitGroup or a Cond has these lines:
//
//	blocked GOROUTINE SINCE OWES-AN-ANSWER
//	partner GOROUTINE ROLE FUNCTION FILE:LINE
//
// It owes an answer if it has read from an accepted connection, and has not used one since. A partner may
// be able to end the wait; the roles are below. Both kinds of wait may have these lines, for a request whose
// client has gone, and for a wait that nothing can end:
//
//	abandoned GOROUTINE
//	leaked GOROUTINE
//
// A wait for a WaitGroup also has lines like those of a partner for the goroutines that have called Add, which
// begin with "adder". The text of OpDescribe says what the goroutines of a server do with TCP connections:
//
//	reads GOROUTINE CONNECTION MACHINE PORT        its latest read has found no data
//	wrote GOROUTINE CONNECTION MACHINE PORT WAITS  it has written, and has begun so many waits since
//	serves GOROUTINE CONNECTION READER ANSWERED    it, or one that has started it, has read a request; 0 or 1
//	accepts GOROUTINE PORT
//
// Both ends know a connection by one number. MACHINE and PORT are what was dialed, or 0 at the end that has accepted.
//
// An empty line and the stacks of all goroutines follow.
const (
	ExaminedPart    = iota // the text goes on in the next mail
	ExaminedAsAsked        // the text may be empty
	ExaminedAtCycle
	ExaminedAtFault
	ExaminedOverdue

	MaxExamination = 1 << 20 // bytes of all its parts
)

// The uses of a lock in a MailExamined.
const (
	LockInCycle  = "true"   // its holder waits, through others, for a lock that it holds itself
	LockIsSignal = "signal" // another goroutine than its holder may be meant to release it
	LockIsPlain  = "false"
)

// The roles of a partner in a MailExamined, with what its position is.
const (
	RoleSent     = "sent"     // where it last sent on the channel
	RoleReceived = "received" // where it last received from the channel
	RoleAdded    = "added"    // where it was added to the WaitGroup
	RoleTook     = "took"     // where it last received from the channel on which the waiter last sent
	RoleStarted  = "started"  // where the waiter started it
	RoleCaller   = "from"     // a caller of the position in the line before
)

// A Notice precedes the text of a message that OpHear returns.
type Notice struct {
	Kind uint32 // MailTell, MailGone, MailVisit, MailLine or MailExamined
	From uint32
	At   int64 // when it arrived
}

// Shared is the memory that the processes of a cluster share.
type Shared struct {
	Head
	Mail   [Machines - 1]Mail
	Agreed [1 << 16]Agreed
	Output [Machines]Output
}

// Head is the part of Shared that the process which starts a run maps too.
type Head struct {
	Summary Summary
	State   [Machines]State
	Plan    Plan
	Pause   uint32          // a futex
	Lack    uint32          // the errno by which the host has refused a resource, which has ended the run
	Desk    [5 << 16]uint64 // the control block of executor and harness

	LongTimers [TimerClasses]LongTimer // the first of each class; Lasts is 0 if there was none

	CallSites  CallSites
	Breakpoint Breakpoint
	Snapshot   Snapshot // the last field, which a branch does not inherit
}

// A Breakpoint stops the process of a machine for a debugger, before its first turn from an
// instant on. Like a pause, it leaves no trace in the run.
type Breakpoint struct {
	State   uint32 // a futex with the values of Head.Pause
	Machine int32
	At      int64 // the machine sets it to when it has stopped
}

// The values of Head.Pause. A pause takes no simulated time, and leaves no trace in the run.
const (
	Running    = iota
	PauseAsked // by the harness; the cluster pauses when the turn ends
	Paused     // until the process that has started the run sets Running
	RunOver    // set by that process for itself
	Freezing   // set by that process: the harness is to become part of a Snapshot
)

// TurnFreeze in State.Turn tells a machine to become part of a Snapshot.
const TurnFreeze = 2

// The bits of State.Ties: why a process cannot be forked.
const (
	TieC     = 1 << iota // it has called C
	TieChild             // it has started a process
)

// A Snapshot is how a runner gives orders to the frozen processes of a paused run. It sets
// Pending, and each process counts that down when it has frozen. For a branch the runner copies
// the run's directory, sets Copies and Pending, and increments Order. Each process forks and
// counts down; each fork takes its handles again, counts down, and maps the copy of Shared. Then it
// counts down the copy's Pending: until that is 0, procfs may show what a fork is about to drop.
type Snapshot struct {
	Parent  uint32 // the runner's process
	Order   uint32 // a futex
	Pending uint32 // a futex
	Copied  uint32 // how many of Copies are in use
	Device  uint64 // of the run's directory

	Processes [Machines]Frozen
	Copies    [MaxCopies]Copy // sorted by Of
	Handles   [1 << 12]Handle
	Names     [1 << 19]byte // each ends with a zero byte
}

// MaxCopies is how many files a Snapshot can have.
const MaxCopies = 1 << 14

// Frozen is a process of a Snapshot.
type Frozen struct {
	From, To uint32 // its part of Handles
	PID      uint32
	Branch   uint32 // its latest fork
	Errno    uint32 // why an order has failed
	_        uint32
	CPU      int64 // nanoseconds, with those of the children that it has reaped
}

// A Copy is an inode that stands for another in a branch.
type Copy struct{ Of, Inode uint64 }

// A Handle is something that a process holds on a file.
type Handle struct {
	Kind         uint32
	FD           int32
	Flags        uint32
	Name         uint32 // where it begins in Names
	Offset, Size int64
	Address      uint64
}

// The kinds of Handle, and their fields.
const (
	HandleDescriptor = 1 + iota // FD, Name, Offset, Flags of open
	HandleMapping               // Address, Size, Name, Offset, Flags of mprotect
	HandleDirectory             // Name of the working directory
	HandleFlock                 // FD, Flags of flock
	HandleLock                  // FD, Offset, Size, and the type in Flags
	HandleOFDLock               // the same
)

// A Summary is complete when the harness has ended.
type Summary struct {
	Hash  uint64 // of all decisions of the run
	Now   int64  // its length
	Turns uint64 // scheduling steps of all processes that have ended
	_     [40]byte
}

// State is what decides when the process of a machine runs.
type State struct {
	Turn    uint32 // it runs; a futex
	Started uint32 // a futex
	Alive   bool
	_       [3]byte
	Boots   uint32
	Next    int64  // when it has work
	Hash    uint64 // of the decisions of its processes
	PID     uint32
	Ties    uint32
	Turns   uint64 // of its process, until it last passed the turn
	Timers  uint64 // the TimerClass of each timer, sleep and deadline of a server, as a bit
	Made    uint64 // turns of all its processes, counted as they are made
}

// A LongTimer is a timer, sleep or deadline of a server that has a TimerClass.
type LongTimer struct {
	Lasts int64     // in nanoseconds
	Func  [120]byte // that has set it, as a stack trace names it; a zero byte follows a shorter name
}

// TimerClasses is how many classes of duration there are: four for each doubling, from 4 s on.
const TimerClasses = 64

// TimerClass returns the class of a duration in nanoseconds, and reports whether it has one.
func TimerClass(ns int64) (class int, ok bool) {
	if ns < 4e9 {
		return 0, false
	}
	seconds := ns / 1e9
	for ; seconds >= 8; seconds >>= 1 {
		class += 4
	}
	class += int(seconds) - 4
	return class, class < TimerClasses
}

// TimerBound returns the least duration beyond those of a class, in nanoseconds.
func TimerBound(class int) int64 { return int64(5+class%4) << uint(class/4) * 1e9 }

// Mail is what has been sent to a machine and not taken yet.
type Mail struct {
	From, To uint32 // the part of Text in use
	_        [56]byte
	Text     [MailSize]byte
}

// The bounds of what is kept of a machine's output, in bytes.
const (
	OutputLimit = 8 << 20 // in the output of a run; each write and each line counts as a Record more
	TailSize    = 4 << 10
)

// Output is the end of what a machine has printed.
type Output struct {
	Spent   uint64 // of OutputLimit, by all its processes
	Printed uint64 // by its latest process

	// Beyond the limit its Records go to two halves, of which the older is overwritten.
	Used  [2]uint32
	Newer uint32
	_     uint32

	Tail [TailSize]byte // a ring of the last bytes of Printed
	Late [2][128 << 10]byte
}

// Agreed is the first value that a key had, and where and when.
type Agreed struct {
	Key, Value, Machine uint64
	At                  int64
}

// FixedDate is when a run starts without EnvDate. Inputs that were stored without a date
// depend on it.
const FixedDate = "2026-12-17"

// DateForms tells a user what ParseDate accepts.
const DateForms = "write YYYY-MM-DD or RFC 3339, such as 2030-01-31T12:00:00Z, in the years 1971 to 2099"

// ParseDate returns the value of EnvDate in nanoseconds since 1970, and reports whether it
// is valid. A day without a time is midnight in UTC.
func ParseDate(s string) (ns int64, ok bool) {
	r := dateReader{rest: s, ok: true}
	year, month := r.field("", 4, 1971, 2099), r.field("-", 2, 1, 12)
	days := 365*(year-1970) + (year-1969)/4 // 2000 was a leap year
	for m := int64(1); m < month; m++ {
		days += daysIn(m, year)
	}
	sec := (days + r.field("-", 2, 1, daysIn(month, year)) - 1) * 86400
	if r.rest == "" {
		return sec * 1e9, r.ok
	}
	sec += r.field("T", 2, 0, 23)*3600 + r.field(":", 2, 0, 59)*60 + r.field(":", 2, 0, 59)
	if r.skip(".") {
		ns = r.field("", 1, 0, 9) * 1e8
		for unit := int64(1e7); r.rest != "" && '0' <= r.rest[0] && r.rest[0] <= '9'; unit /= 10 {
			ns += r.field("", 1, 0, 9) * unit
		}
	}
	if r.skip("+") {
		sec -= r.field("", 2, 0, 23)*3600 + r.field(":", 2, 0, 59)*60
	} else if !r.skip("Z") {
		sec += r.field("-", 2, 0, 23)*3600 + r.field(":", 2, 0, 59)*60
	}
	return sec*1e9 + ns, r.ok && r.rest == ""
}

func daysIn(month, year int64) int64 {
	switch {
	case month == 2 && year%4 == 0:
		return 29
	case month == 2:
		return 28
	}
	return 30 + (month+month/8)%2
}

// A dateReader takes a date apart where package time is not available.
type dateReader struct {
	rest string
	ok   bool
}

// skip reports whether the rest begins with prefix, and then consumes it.
func (r *dateReader) skip(prefix string) bool {
	if len(r.rest) < len(prefix) || r.rest[:len(prefix)] != prefix {
		return false
	}
	r.rest = r.rest[len(prefix):]
	return true
}

// field consumes a separator and a number of so many digits between two bounds.
func (r *dateReader) field(separator string, digits int, least, most int64) (n int64) {
	if !r.skip(separator) || len(r.rest) < digits {
		r.ok = false
		return least
	}
	for i := 0; i < digits; i++ {
		r.ok = r.ok && '0' <= r.rest[i] && r.rest[i] <= '9'
		n = 10*n + int64(r.rest[i]-'0')
	}
	r.rest = r.rest[digits:]
	r.ok = r.ok && least <= n && n <= most
	return n
}
