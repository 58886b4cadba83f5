package abi

// The environment of a test binary whose seeds share the initialisation of its packages.
const (
	EnvTestSeed  = EnvPrefix + "TEST_SEED"  // replaces EnvSeed after the last init function
	EnvTestWorld = EnvPrefix + "TEST_WORLD" // and this EnvWorld
	EnvForks     = EnvPrefix + "FORKS"      // if set, both come from requests on ForkSocket
)

// EnvUsed has the seed of a simulated process, in its own environment. A process that inherits it
// with an equal EnvSeed is not simulated. The two names have the same length.
const EnvUsed = EnvPrefix + "USED"

// EnvLinger is a duration for which a process without a seed sleeps before it exits with code 0.
const EnvLinger = EnvPrefix + "LINGER"

// A fork server reads requests from a SOCK_SEQPACKET socket. A request has the seed, the world and
// as many arguments as the server got, separated by zero bytes. The server sends one ForkReply
// when it is ready, one when it has forked, and one when the child has ended.
const (
	ForkSocket     = 63 // the descriptor; the program is given the lowest that are free
	MaxForkRequest = 1 << 16
	ForkMatures    = 23 // SIGURG, for a child that is not over within moments; it is safe to repeat
)

// A ForkReply is in the byte order of the machine.
type ForkReply struct {
	Errno  int64 // or ForkRefused
	PID    int64
	Status int64 // of wait4
	CPU    int64 // nanoseconds
}

// ForkRefused says that the initialisation has left something that forks cannot share.
const ForkRefused = -1
