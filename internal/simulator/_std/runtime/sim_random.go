package runtime

import _ "unsafe"

// simStreams are the sources of random numbers. They begin anew with each step
// of a goroutine. So a step that draws one number more, as it finds a cache empty,
// disturbs only itself, and a goroutine that is late draws the same numbers later.
var simStreams struct {
	schedule uint64 // who is next; this one and disturb are keys for simStep.random
	disturb  uint64 // who is disturbed
	ranks    uint64 // of new goroutines
	draws    uint64 // changes the streams of each step, and not the keys above

	step simStep // whose streams these are
	simStepStreams
}

type simStepStreams struct {
	program uint64 // math/rand and crypto/rand
	runtime uint64 // names of temporary files, seeds of hashes
	maps    uint64 // seeds of maps, and where their iteration begins
	order   uint64 // select, and timers of one instant
}

//go:nosplit
func (s *simStepStreams) begin(step *simStep, seed uint64) {
	x := step.random(seed ^ simStreams.draws)
	s.program = simMix(&x)
	s.runtime = simMix(&x)
	s.maps = simMix(&x)
	s.order = simMix(&x)
}

// simFork changes the seed at a turn. Until then the run is as it was.
var simFork struct {
	turn uint64
	seed uint64
	only simChoice // if not 0, other choices keep the seed that they had
	key  uint64    // then what sim.seed would be, from the turn on
}

// A simChoice is a kind of decision. A fork of one kind shows whether a failure depends on it.
type simChoice uint8

const (
	simChoiceSchedule simChoice = 1 + iota
	simChoiceMap
	simChoiceSelect
	simChoiceRandom
)

var simChoiceNames = [...]string{simChoiceSchedule: "schedule", simChoiceMap: "map", simChoiceSelect: "select", simChoiceRandom: "random"}

// simForkNow is called when the turn of the fork begins.
func simForkNow() {
	f, s := &simFork, &simStreams
	seed, schedule, disturb := sim.seed, s.schedule, s.disturb
	if simReseed(f.seed); f.only == 0 {
		return
	}
	f.key, sim.seed, s.disturb = sim.seed, seed, disturb
	if f.only != simChoiceSchedule {
		s.schedule, s.ranks = schedule, seed
	}
}

// simForkStep gives one stream of the current step the seed of the fork.
//
//go:nosplit
func simForkStep() {
	s := &simStreams
	var forked simStepStreams
	switch forked.begin(&s.step, simFork.key); simFork.only {
	case simChoiceMap:
		s.maps = forked.maps
	case simChoiceSelect:
		s.order = forked.order
	case simChoiceRandom:
		s.program = forked.program
	}
}

// simReseed makes all that is drawn from now on follow from seed.
//
//go:linkname simReseed
func simReseed(seed uint64) {
	sim.seed = simMix(&seed)
	x := sim.seed
	simStreams.schedule = simMix(&x)
	simStreams.disturb = simMix(&x)
	simStreams.ranks = sim.seed
	simStreams.step = simStep{}
}

// simSeedRun is simReseed at the beginning of a run. It also draws how often the order of
// goroutines is a surprise.
func simSeedRun(seed uint64) {
	simReseed(seed)
	x := sim.seed
	simTurn.random = [...]uint32{16, 64, 256}[simMix(&x)%3]
}

// simNext draws a number for the calling goroutine, which is a member.
//
//go:nosplit
func simNext(stream *uint64) uint64 {
	s := &simStreams
	if here := getg().simStep; here != s.step {
		s.step = here
		if s.begin(&s.step, sim.seed); simFork.key != 0 {
			simForkStep()
		}
	}
	return simMix(stream)
}

// simMix is splitmix64: it moves s on and returns a number made of it.
//
//go:nosplit
func simMix(s *uint64) uint64 {
	*s += 0x9e3779b97f4a7c15
	z := *s
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// simRand is what math/rand draws from. It has a stream of its own, as the
// compiler takes the seeds of maps from rand.
//
//go:linkname simRand
func simRand() uint64 {
	if getg().sim != 0 {
		return simNext(&simStreams.program)
	}
	return rand()
}

// simCheap is cheaprand, where a program sees the outcome.
func simCheap() uint32 {
	if getg().sim != 0 {
		return uint32(simNext(&simStreams.order) >> 32)
	}
	return cheaprand()
}

// simCacheRand decides when the cache of a type assertion grows. In a host that depends on earlier runs.
func simCacheRand() uint32 {
	if simHost.on {
		return cheaprand()
	}
	return simCheap()
}

// simMapsRand is what the maps of a member draw from. A node has one number for a whole step, because
// it uses more maps when it fills a cache or writes a timeline.
func simMapsRand() uint64 {
	if simHost.on {
		return getg().simStep.random(sim.seed)
	}
	return simNext(&simStreams.maps)
}

// simBytes is crypto/rand. It reports false where the numbers are real.
//
//go:linkname simBytes crypto/internal/sysrand.simBytes
func simBytes(b []byte) bool {
	if getg().sim == 0 {
		return false
	}
	for i := range b {
		b[i] = byte(simNext(&simStreams.program) >> 24)
	}
	return true
}
