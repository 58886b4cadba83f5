//go:build go1.27

package fault

import (
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

const ms = time.Millisecond

// The amounts of events. Stored schedules depend on them to the last digit.
var (
	afterRare = Times(0, 257024*time.Microsecond)
	latency   = Times(0, 1004*ms)
	deadline  = Times(ms, 1005*ms) // short, so that some servers are killed while they shut down
	skew      = Times(0, 8032*ms)
	loss      = Range{1, 64}
)

// The amounts that a search draws. It has few tries at each state, so it leaves out those that are too
// small to matter.
var (
	drawnDelay   = Times(10*ms, 6*time.Second) // beyond most election timeouts
	drawnLatency = Times(2*ms, time.Second)    // or deadline
	drawnJitter  = Times(30*ms, 3*time.Second) // unless timers suggest an amount
	drawnSkew    = Times(10*ms, 8*time.Second)
	drawnLoss    = Range{16, loss.Max}
)

// Actions is indexed by scenario.Verb, whose values are stored: a new row goes last.
//
// Most bugs need a crash or a delay at one statement, so a search weighs those most.
var Actions = [...]Action{{
	Verb: "wait", Bare: true, Example: "wait",
	Effect: "does nothing, so the step only waits for its cue",
	Class:  Any,
	Events: []Event{{Position: 0, Weight: 1}},
	Search: Search{Weight: 2},
}, {
	Verb: "kill", Lasts: "for", Example: "kill a for 1s",
	Effect: "crashes the machine, which restarts after the duration",
	Class:  Kill, Kind: abi.Kill, InWindow: abi.RareKill, Traits: Stops | Crashes | Permanent | Lasting | OnProcess,
	Events: []Event{
		{Position: 1, Weight: 3}, {Position: 2, Weight: 4, Shape: Soon, Amount: afterRare},
		{Position: 24, Weight: 2, Span: Long}, {Position: 28, Weight: 1, Span: Rest},
	},
	Search: Search{Weight: 4},
}, {
	Verb: "powercut", Lasts: "for", Example: "powercut a for 1s",
	Effect: "is like `kill`, and may also lose writes that were not synced, even if the machine is already down",
	Class:  Power, Kind: abi.PowerCut, InWindow: abi.RarePower, Traits: Stops | Crashes | Permanent | Lasting | Seeded,
	Events: []Event{{Position: 3, Weight: 3}, {Position: 4, Weight: 4, Shape: Soon, Amount: afterRare}, {Position: 29, Weight: 1, Span: Rest}},
	Search: Search{Weight: 5},
}, {
	Verb: "stop", By: "within", Optional: true, Lasts: "for", Example: "stop a within 10s for 1s",
	Effect: "sends SIGTERM, and kills the process if it still runs at the deadline, which is 10s by default",
	Class:  Stop, Kind: abi.Terminate, Deadline: 10 * time.Second, Traits: Stops | Crashes | Graceful | Lasting | OnProcess,
	Events: []Event{{Position: 17, Weight: 2, Amount: deadline}},
	Search: Search{Weight: 1.5, Amount: drawnLatency},
}, {
	Verb: "wipe", Lasts: "for", Example: "wipe a for 1s",
	Effect: "is like `kill`, and also erases the disk",
	Class:  Wipe, Kind: abi.Kill, Traits: Stops | Crashes,
	Events: []Event{{Position: 19, Weight: 1}},
	Search: Search{Weight: 1},
}, {
	Verb: "corrupt", Named: "file", Name: FilePattern, Optional: true, Lasts: "for", Example: `corrupt a file "*.wal" for 1s`,
	Effect: "is like `kill`, and also overwrites a 512-byte block that is not all zeros. The `file` pattern is optional",
	Class:  Corrupt, Kind: abi.Kill, Traits: Stops | Crashes,
	Events: []Event{{Position: 20, Weight: 1}},
	Search: Search{Weight: 1},
}, {
	Verb: "upgrade", Alias: "downgrade", Named: "to", Name: Version, Lasts: "for", Example: "upgrade a to v1.2.3 for 1s",
	Effect: "is like `stop` with a deadline of 1s or `Grace`, and then starts [another version](servers.md#operations-and-upgrades)",
	Class:  Upgrade | Downgrade, Kind: abi.Terminate, Deadline: time.Second, Traits: Stops | Crashes | Graceful,
	Events: []Event{{Position: 21, Weight: 4}},
	Search: Search{Weight: 2},
}, {
	Verb: "start", Example: "start a",
	Effect: "starts a machine that is down",
}, {
	Verb: "join", Lasts: "in", Example: "join c in 1s",
	Effect: "starts the machine late: it does not run until the duration has passed",
	Class:  Join, Traits: Stops | AtStart,
	Events: []Event{{Position: 18, Weight: 1}},
	Search: Search{Skip: "all machines have started by then"},
}, {
	Verb: "pause", Lasts: "for", Example: "pause a for 1s",
	Effect: "freezes the process",
	Class:  Pause, Kind: abi.Pause, Traits: Stops | Lasting | OnProcess,
	Events: []Event{{Position: 5, Weight: 2}, {Position: 25, Weight: 1, Span: Long}},
	Search: Search{Weight: 2},
}, {
	Verb: "delay", By: "by", Example: "delay it by 20ms",
	Effect: "puts the goroutine that reached the trigger to sleep",
	Class:  Pause, InWindow: abi.Late, Traits: OnGoroutine,
	Events: []Event{{Position: 6, Weight: 4, Shape: Soon, Amount: afterRare}},
	Search: Search{Weight: 12, Amount: drawnDelay},
}, {
	Verb: "partition", Link: "from", Lasts: "for", Example: "partition a from b c for 1s",
	Effect: "drops all packets in both directions",
	Class:  Partition, Kind: abi.Partition, Traits: Symmetric | Lasting,
	Events: []Event{
		{Position: 7, Weight: 3, Shape: Isolate}, {Position: 9, Weight: 2, Shape: Halves},
		{Position: 26, Weight: 3, Shape: Isolate, Span: Long}, {Position: 27, Weight: 3, Shape: Halves, Span: Long},
	},
	Search: Search{Weight: 4},
}, {
	Verb: "block", Link: "to", Lasts: "for", Example: "block a to b for 1s",
	Effect: "drops all packets in one direction",
	Class:  Partition, Kind: abi.Partition, Traits: Lasting,
	Events: []Event{{Position: 8, Weight: 3, Shape: ToOne}},
	Search: Search{Weight: 1, Inbound: true},
}, {
	Verb: "drop", Link: "to", By: "by", Unit: Share, Lasts: "for", Example: "drop a to peers by 25% for 1s",
	Effect: "drops that share of the packets",
	Class:  Partition, Kind: abi.Lossy,
	Events: []Event{{Position: 10, Weight: 1, Shape: ToServers, Amount: loss}, {Position: 22, Weight: 1, Shape: ToClients, Amount: loss}},
	Search: Search{Weight: 0.5, Amount: drawnLoss, Clients: true},
}, {
	Verb: "slow", Link: "to", By: "by", Lasts: "for", Example: "slow a to peers by 50ms for 1s",
	Effect: "delays packets",
	Class:  Slow, Kind: abi.Slow,
	Events: []Event{{Position: 12, Weight: 2, Shape: ToServers, Amount: latency}, {Position: 23, Weight: 1, Shape: ToClients, Amount: latency}},
	Search: Search{Weight: 0.5, Amount: drawnLatency, Clients: true},
}, {
	Verb: "reset", Link: "to", Example: "reset a to b",
	Effect: "resets the connections between the machines",
	Class:  Partition, Kind: abi.Disconnect, Traits: OnProcess,
	Events: []Event{{Position: 11, Weight: 2, Shape: ToOneOrAll}},
	Search: Search{Weight: 1},
}, {
	Verb: "skew", By: "by", Unit: Offset, Lasts: "for", Example: "skew a by -2s for 1s",
	Effect: "shifts the wall clock, at most until the process ends",
	Class:  Clock, Kind: abi.ClockSkew, Traits: OnProcess,
	Events: []Event{{Position: 16, Weight: 1, Amount: skew}},
	Search: Search{Weight: 1, Amount: drawnSkew},
}, {
	Verb: "faildisk", Lasts: "for", Example: "faildisk a for 1s",
	Effect: "makes writes and fsync fail with EIO",
	Class:  Disk, Kind: abi.DiskError, Errno: syscall.EIO, Traits: Stops | OnDisk,
	Events: []Event{{Position: 14, Weight: 1}},
	Search: Search{Weight: 1},
}, {
	Verb: "filldisk", Lasts: "for", Example: "filldisk a for 1s",
	Effect: "makes writes and the creation of files fail with ENOSPC",
	Class:  Disk, Kind: abi.DiskFull, Errno: syscall.ENOSPC, Traits: Stops | OnDisk,
	Events: []Event{{Position: 15, Weight: 1}},
	Search: Search{Weight: 1},
}, {
	Verb: "slowdisk", By: "by", Lasts: "for", Example: "slowdisk a by 50ms for 1s",
	Effect: "delays fsync",
	Class:  Slow, Kind: abi.DiskSlow, Traits: OnDisk,
	Events: []Event{{Position: 13, Weight: 1, Amount: latency}},
	Search: Search{Weight: 1, Amount: drawnLatency},
}, {
	Verb: "heal", Bare: true, Example: "heal",
	Effect: "ends all faults except crashes",
}, {
	Verb: "do", Name: Operation, Example: "do compact keep=3 on a",
	Effect: "calls the operation that the harness has declared with `Move` or `Operation`, with the given arguments",
	Class:  Any,
	Events: []Event{{Position: 30, Weight: 16}},
	Search: Search{Weight: 8},
}, {
	Verb: "fillblocks", Lasts: "for", Example: "fillblocks a for 1s",
	Effect: "is like `filldisk`, but empty files can still be created",
	Class:  Disk, Kind: abi.DiskFull, Arg: 1, Errno: syscall.ENOSPC, Traits: Stops | OnDisk,
	Events: []Event{{Position: 31, Weight: 1}},
	Search: Search{Weight: 1},
}, {
	Verb: "view", Bare: true, Example: "view",
	Effect: "stops the clients and records [a view](views.md), which later faults must not change",
}, {
	// It has no event, since a new position would change the meaning of stored schedules.
	Verb: "jitter", Link: "to", By: "by", Lasts: "for", Example: "jitter all to all by 300ms for 2s",
	Effect: "delays half of the packets, each by [a time of its own](#late-packets) up to that amount",
	Class:  Slow, Kind: abi.Jitter,
	Search: Search{Amount: drawnJitter, Clients: true, Skip: "it lasts while other steps go on"},
}}
