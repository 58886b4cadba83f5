package flake

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A World has the settings of a run. A field that is zero is not set, and the
// world has its own default.
type World struct {
	Seed     uint64
	Delays   int           // delayed turns per million
	DelayMax time.Duration // the longest delay
	DelayCap time.Duration // longer delays and holds are cut to it; unlike DelayMax it changes no draw
	Switches int           // preemptions per million preemption points
	Depth    int           // instead of the above: random ranks, of which Depth-1 change
	Length   int           // the points among which they do
	Turn     time.Duration // what a turn costs
	Leaks    bool          // fail a test that leaves goroutines behind
	Timers   time.Duration // for so long after the test, the timers that it has left may fire
	Date     time.Time     // when the clock starts
	Clock    time.Duration // added to Date
	Pools    bool          // sync.Pool.Get misses the latest Put now and then
	Listings bool          // directories list their entries in shuffled order
	Shared   bool          // packages are initialised with seed 0, so that the run can be a fork
	Draws    uint64        // changes map orders, select and random numbers, but not the schedule
	Recipe   Recipe
	Keep     *Set  // the disturbances to make; nil is all
	Fork     *Fork // nil is none

	move move
}

// leakPatience is how long goroutines may outlive their test.
const leakPatience = time.Second

// A Fork gives a run another future: from a turn on, everything random comes
// from another seed.
type Fork struct {
	Turn int
	Seed uint64
	Only Choice // if not empty, the other kinds of choice stay as they are
}

// Draw returns the world of a seed for a test that goes like calm when nothing
// is disturbed. One seed in eight is calm too. One chooses the order by ranks, as
// some bugs come up in few other orders. The others have delays, switches or both,
// few or many, whether the test is short or long.
func Draw(seed uint64, calm *Run) World {
	r := rand.New(rand.NewPCG(seed, 0))
	w := World{Seed: seed}
	kind := r.IntN(8)
	if kind == 1 {
		w.Depth, w.Length = 1+r.IntN(5), max(calm.Points, 1)
	}
	if kind >= 2 && kind < 6 {
		w.Delays = rate(4<<(2*r.IntN(3)), calm.Turns)
		w.DelayMax = 16 * time.Millisecond << (2 * r.IntN(3))
	}
	if kind >= 4 {
		w.Switches = rate(16<<(2*r.IntN(3)), calm.Points)
	}
	w.vary(calm)
	return w
}

// rate is how many of a million are so many times of all. Of all only the
// magnitude counts, so that a seed means the same after a small change of the
// test.
func rate(times, all int) int {
	magnitude := 1 << bits.Len(uint(all))
	return min(max(times*1_000_000/magnitude, 1), 500_000)
}

// String is the value of IJONGO_WORLD.
func (w World) String() string {
	list := []string{fmt.Sprintf("delays=%d", w.Delays), fmt.Sprintf("switches=%d", w.Switches)}
	add := func(set bool, format string, args ...any) {
		if set {
			list = append(list, fmt.Sprintf(format, args...))
		}
	}
	add(w.DelayMax > 0, "delaymax=%dns", w.DelayMax)
	add(w.DelayCap > 0, "delaycap=%dus", w.DelayCap.Microseconds())
	add(w.Clock > 0, "clock=%d", w.Clock)
	add(w.Pools, "pools=1")
	add(w.Listings, "listings=1")
	add(w.Draws > 0, "draws=%d", w.Draws)
	add(w.Depth > 0, "depth=%d,length=%d", w.Depth, w.Length)
	add(w.Turn > 0, "turn=%dns", w.Turn)
	add(w.Leaks, "leaks=%v", leakPatience)
	add(w.Timers > 0, "timers=%dms", w.Timers.Milliseconds())
	add(w.move != move{}, "move=%v", w.move)
	for _, h := range w.Recipe {
		list = append(list, "hold="+h.String())
	}
	if w.Keep != nil {
		list = append(list, "keep="+w.Keep.String())
	}
	if w.Fork != nil {
		list = append(list, strings.TrimSuffix(fmt.Sprintf("fork=%d.%d.%s", w.Fork.Turn, w.Fork.Seed, w.Fork.Only), "."))
	}
	return strings.Join(list, ",")
}

// MarshalText is String, for JSON.
func (w World) MarshalText() ([]byte, error) { return []byte(w.String()), nil }

// oneArena keeps glibc from mapping a heap for each thread, which every fork would copy and unmap.
// The threads of a world do not run at the same time.
const oneArena = "MALLOC_ARENA_MAX=1"

// Environment is what makes a process this world.
func (w World) Environment() []string {
	seed := strconv.FormatUint(w.Seed, 10)
	env := []string{abi.EnvSeed + "=" + seed, abi.EnvWorld + "=" + w.String()}
	if w.Shared {
		env = []string{abi.EnvSeed + "=0", abi.EnvTestSeed + "=" + seed, abi.EnvTestWorld + "=" + w.String(), oneArena}
	}
	if !w.Date.IsZero() {
		env = append(env, abi.EnvDate+"="+simulator.FormatDate(w.Date))
	}
	return env
}

// A Set is a set of disturbances by number, in the order in which they happen.
type Set []int

// String is 3.17-20 for 3, 17, 18, 19 and 20.
func (s Set) String() string {
	if len(s) == 0 {
		return "none"
	}
	var b strings.Builder
	for i := 0; i < len(s); {
		j := i
		for j+1 < len(s) && s[j+1] == s[j]+1 {
			j++
		}
		if i > 0 {
			b.WriteByte('.')
		}
		b.WriteString(strconv.Itoa(s[i]))
		if j > i {
			b.WriteString("-" + strconv.Itoa(s[j]))
		}
		i = j + 1
	}
	return b.String()
}
