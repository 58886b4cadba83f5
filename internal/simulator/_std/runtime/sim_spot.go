package runtime

// A simSpot is a statement of the user's, in the goroutines that began in one function. A run
// reports the spots that it has visited, so that the next one can hold a goroutine there.
type simSpot struct {
	pc, start uintptr
	name      uint32 // a hash that is the same in another build
	visits    uint32
	changed   bool
}

// A simHolding makes the goroutine late that makes a certain visit of a spot.
type simHolding struct {
	spot, visit uint32
	length      int64
}

var simSpots struct {
	index [1 << 16]uint16  // by hash, into all; 0 is free
	all   [1 << 15]simSpot // later ones are left out
	n     uint16           // the last of them

	holds  [8]simHolding
	held   int   // how many there are
	length int64 // of the one in hand
}

// simFirstHold is the number of the first hold as a disturbance. Those that are drawn are below it.
const simFirstHold = 1 << 32

// simVisit counts a visit, and holds the goroutine if the world says so. The main goroutine only
// prepares the tests.
func simVisit(pc uintptr, changed bool) {
	gp, all := getg(), &simSpots
	if gp.sim == 0 || !sim.on || gp.goid == 1 {
		return
	}
	s := simSpotAt(pc, gp.startpc, changed)
	if s == nil {
		return
	}
	s.visits++
	visit := s.visits // others come by while this one is held
	for i, h := range all.holds[:all.held] {
		if h.spot == s.name && h.visit == visit && simMayYield() && simDraws(simFirstHold+uint64(i)) {
			all.length = simCapped(h.length)
			mcall(simHeld)
		}
	}
}

func simHeld(gp *g) { simSendAway(gp, simSpots.length) }

// simSpotAt finds a spot, or adds it. It returns nil if there is no room.
func simSpotAt(pc, start uintptr, changed bool) *simSpot {
	t := &simSpots
	at := uint16((uint64(pc) ^ uint64(start)<<24) * 0x9e3779b97f4a7c15 >> 48)
	for ; t.index[at] != 0; at++ {
		if s := &t.all[t.index[at]]; s.pc == pc && s.start == start {
			return s
		}
	}
	if int(t.n) == len(t.all)-1 {
		return nil
	}
	t.n++
	t.index[at], t.all[t.n] = t.n, simSpot{pc: pc, start: start, name: simSpotName(pc, start), changed: changed}
	return &t.all[t.n]
}

func simSpotName(pc, start uintptr) uint32 {
	f := findfunc(pc)
	_, line := funcline(f, pc-1)
	x := uint64(line)
	for _, name := range [...]string{funcname(f), funcname(findfunc(start))} {
		for i := range len(name) {
			x = x*0x100000001b3 ^ uint64(name[i])
		}
	}
	return uint32(simMix(&x))
}

// simAddHold reads SPOT:VISIT:LENGTH.
func simAddHold(s string) bool {
	t := &simSpots
	first, s, _ := simCut(s, ':')
	second, third, _ := simCut(s, ':')
	spot, ok1 := simNumber(first)
	visit, ok2 := simNumber(second)
	length, ok3 := simDuration(third)
	if !ok1 || !ok2 || !ok3 || t.held == len(t.holds) {
		return false
	}
	t.holds[t.held] = simHolding{uint32(spot), uint32(visit), length}
	t.held++
	return true
}

// spots writes a line for each spot.
func (f *simFile) spots() {
	for _, s := range simSpots.all[1 : 1+simSpots.n] {
		f.string("spot\t")
		f.number(uint64(s.name))
		f.string("\t")
		f.number(uint64(s.visits))
		if s.changed {
			f.string("\tchanged")
		}
		f.string("\n")
	}
}
