package scenario

// A Verb is a kind of action.
type Verb int

// The verbs.
const (
	Wait      Verb = iota // nothing happens, but the cluster is seeded again
	Kill                  // the process ends at once; its files stay
	PowerCut              // the machine loses power, and may lose unsynced writes
	Stop                  // SIGTERM, and Kill after the deadline By
	Wipe                  // Kill, and the disk is erased
	Corrupt               // Kill, and a block of a file is overwritten
	Upgrade               // Stop, and the machine starts another version
	Start                 // a machine that is down starts
	Join                  // the machine starts for the first time, For later
	Pause                 // the process does not run
	Delay                 // the goroutine of the trigger is delayed By
	Partition             // packets are lost both ways
	Block                 // packets are lost one way
	Drop                  // some packets are lost one way
	Slow                  // packets are delayed By
	Reset                 // connections are reset
	Skew                  // the wall clock is off By
	FailDisk              // writes and fsync fail with EIO
	FillDisk              // writes fail with ENOSPC
	SlowDisk              // fsync is delayed By
	Heal                  // all faults end, but machines that are down stay so
	Do                    // an operation of the harness is called
)

// A form is the syntax of an action:
//
//	VERB [NAME on] TARGET [LINK TARGET] [NAMED NAME] [BY AMOUNT] [LASTS DURATION]
//
// Each field is the word that introduces its part, or "" if the verb has no such part.
type form struct {
	verb             string
	bare             bool // it has no target
	link             string
	named, by, lasts string
	optional         bool // named and by may be left out
	example          string
}

var forms = [...]form{
	Wait:      {verb: "wait", bare: true, example: "wait"},
	Kill:      {verb: "kill", lasts: "for", example: "kill a for 1s"},
	PowerCut:  {verb: "powercut", lasts: "for", example: "powercut a for 1s"},
	Stop:      {verb: "stop", by: "within", optional: true, lasts: "for", example: "stop a within 10s for 1s"},
	Wipe:      {verb: "wipe", lasts: "for", example: "wipe a for 1s"},
	Corrupt:   {verb: "corrupt", named: "file", optional: true, lasts: "for", example: `corrupt a file "*.wal" for 1s`},
	Upgrade:   {verb: "upgrade", named: "to", lasts: "for", example: "upgrade a to v1.2.3 for 1s"},
	Start:     {verb: "start", example: "start a"},
	Join:      {verb: "join", lasts: "in", example: "join c in 1s"},
	Pause:     {verb: "pause", lasts: "for", example: "pause a for 1s"},
	Delay:     {verb: "delay", by: "by", example: "delay it by 20ms"},
	Partition: {verb: "partition", link: "from", lasts: "for", example: "partition a from b c for 1s"},
	Block:     {verb: "block", link: "to", lasts: "for", example: "block a to b for 1s"},
	Drop:      {verb: "drop", link: "to", by: "by", lasts: "for", example: "drop a to peers by 25% for 1s"},
	Slow:      {verb: "slow", link: "to", by: "by", lasts: "for", example: "slow a to peers by 50ms for 1s"},
	Reset:     {verb: "reset", link: "to", example: "reset a to b"},
	Skew:      {verb: "skew", by: "by", lasts: "for", example: "skew a by -2s for 1s"},
	FailDisk:  {verb: "faildisk", lasts: "for", example: "faildisk a for 1s"},
	FillDisk:  {verb: "filldisk", lasts: "for", example: "filldisk a for 1s"},
	SlowDisk:  {verb: "slowdisk", by: "by", lasts: "for", example: "slowdisk a by 50ms for 1s"},
	Heal:      {verb: "heal", bare: true, example: "heal"},
	Do:        {verb: "do", example: "do snapshot on a"},
}

// String returns the verb as it is written.
func (v Verb) String() string { return forms[v].verb }

// targetWords are the targets that are one word.
var targetWords = map[string]TargetKind{"it": It, "peers": Peers, "peer": Peer, "all": All}

// stateWords introduce the states that are not annotations.
var stateWords = map[string]StateKind{"func": Func, "syscall": Syscall, "rare": Rare, "aimed": Aimed}

// reserved reports whether a name has to be quoted because the word means something else.
func reserved(word string) bool {
	switch word {
	case "after", "becomes", "by", "file", "for", "from", "in", "on", "to", "whoever", "within", "seed":
		return true
	}
	_, isTarget := targetWords[word]
	_, isState := stateWords[word]
	return isTarget || isState
}
