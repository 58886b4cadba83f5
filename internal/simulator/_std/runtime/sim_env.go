package runtime

import (
	"internal/bytealg"
	simabi "internal/runtime"
	"internal/stringslite"
)

// simEnvironment reads the environment of the process, and keeps some variables to itself.
// It allocates the same whether they are set and whatever their values, so that a run which is
// repeated with a report or on another date has its objects where they were. It reports false
// if the process is an ordinary one.
func simEnvironment() bool {
	if !sim.asked {
		return false
	}
	n := 0
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		if !simTakeVariable(gostringnocopy(argv_index(argv, i))) {
			n++
		}
	}
	seed := simSeedVariables(sim.given)
	envs = append(make([]string, 0, (n+len(seed)+63)&^63), seed[:]...)
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		if s := gostringnocopy(argv_index(argv, i)); !simTakeVariable(s) {
			envs = append(envs, s)
		}
	}
	return true
}

// simTakeVariable reports whether NAME=VALUE is hidden from the program, and then keeps the value.
func simTakeVariable(s string) bool {
	switch name, value, _ := simCut(s, '='); name {
	case simabi.EnvSeed:
		simUseSeed(s)
	case simabi.EnvUsed:
	case simabi.EnvReport:
		simReport.name = value
	case simabi.EnvTrace:
		simTrace.name = value
	case simabi.EnvMachine:
		simCluster.name = value
	case simabi.EnvDate:
		simClock.date = value
	case simabi.EnvTestSeed:
		simTests.seed = value
	case simabi.EnvTestWorld:
		simTests.world = value
	case simabi.EnvForks:
		simTests.server = value
	default:
		return false
	}
	return true
}

// simConfigure reads IJONGO_WORLD, key=value,key=value, and opens the reports.
func simConfigure() {
	simSetDate()
	simClock.turn = 1000
	simClock.latency = -1
	simDisturb.delayMax = 268_000_000
	simDisturb.all = true
	simSetWorld(sim.seed, simabi.EnvWorld, gogetenv(simabi.EnvWorld))
	simReport.create()
	simTrace.create()
}

// simSetWorld applies a seed and the settings in a variable.
func simSetWorld(seed uint64, variable, rest string) {
	simSeedRun(seed)
	depth, length := uint64(0), uint64(10_000)
	for rest != "" {
		var item string
		item, rest, _ = simCut(rest, ',')
		key, value, _ := simCut(item, '=')
		ok := false
		switch key {
		case "depth":
			depth, ok = simNumber(value)
			ok = ok && 0 < depth && depth <= uint64(len(simRank.changes))
		case "length":
			length, ok = simNumber(value)
			ok = ok && length > 0
		default:
			ok = simSet(key, value)
		}
		if !ok {
			simBadEnv(variable, "what is "+item+"?")
		}
	}
	if depth > 0 {
		simRankInit(depth, length)
	}
}

// simSet sets one value, and reports whether it understands it.
func simSet(key, value string) (ok bool) {
	d := &simDisturb
	switch key {
	case "delays":
		ok = simRate(value, &d.delays)
	case "delaymax":
		d.delayMax, ok = simDuration(value)
	case "delaycap":
		d.delayCap, ok = simDuration(value)
	case "clock":
		var ns uint64
		ns, ok = simNumber(value)
		ok = ok && ns < 1e18
		simClock.epoch += int64(ns)
	case "pools":
		simVary.pools, ok = true, value == "1"
	case "listings":
		simVary.listings, ok = true, value == "1"
	case "switches":
		ok = simRate(value, &d.switches)
	case "turn":
		simClock.turn, ok = simDuration(value)
	case "latency":
		simClock.latency, ok = simDuration(value)
	case "leaks":
		simLeaks.patience, ok = simDuration(value)
	case "timers":
		simLeaks.timers, ok = simDuration(value)
	case "keep":
		ok = simKeep(value)
	case "hold":
		ok = simAddHold(value)
	case "move":
		ok = simSetMove(value)
	case "turns":
		simTurn.most, ok = simNumber(value)
	case "fork":
		ok = simSetFork(value)
	case "draws":
		var seed uint64
		seed, ok = simNumber(value)
		simStreams.draws = simMix(&seed)
	}
	return ok
}

// simSetFork reads TURN.SEED, or TURN.SEED.CHOICE.
func simSetFork(s string) bool {
	first, s, _ := simCut(s, '.')
	second, choice, _ := simCut(s, '.')
	turn, ok1 := simNumber(first)
	seed, ok2 := simNumber(second)
	for only, name := range &simChoiceNames {
		if name == choice {
			simFork.turn, simFork.seed, simFork.only = turn, seed, simChoice(only)
			return ok1 && ok2 && turn > 0
		}
	}
	return false
}

func simRate(s string, rate *uint32) bool {
	n, ok := simNumber(s)
	*rate = uint32(n)
	return ok && n <= 1e6
}

// simKeep reads 3.17-20, or none.
func simKeep(s string) bool {
	simDisturb.all = false
	for s != "none" && s != "" {
		var item string
		item, s, _ = simCut(s, '.')
		from, to, isRange := simCut(item, '-')
		if !isRange {
			to = from
		}
		a, ok1 := simNumber(from)
		b, ok2 := simNumber(to)
		if !ok1 || !ok2 {
			return false
		}
		simDisturb.keep = append(simDisturb.keep, [2]uint64{a, b})
	}
	return true
}

// simDuration reads a whole number of ns, us, ms or s.
func simDuration(s string) (int64, bool) {
	for _, unit := range [...]struct {
		name string
		ns   int64
	}{{"ns", 1}, {"us", 1e3}, {"µs", 1e3}, {"ms", 1e6}, {"s", 1e9}} {
		if number, isUnit := stringslite.CutSuffix(s, unit.name); isUnit {
			if n, ok := simNumber(number); ok && n < 1e9 {
				return int64(n) * unit.ns, true
			}
		}
	}
	return 0, s == "0"
}

func simNumber(s string) (n uint64, ok bool) {
	for i := range len(s) {
		d := uint64(s[i] - '0')
		if d > 9 || n > (1<<64-1-d)/10 {
			return 0, false
		}
		n = n*10 + d
	}
	return n, s != ""
}

func simCut(s string, at byte) (before, after string, found bool) {
	if i := bytealg.IndexByteString(s, at); i >= 0 {
		return s[:i], s[i+1:], true
	}
	return s, "", false
}

func simBadEnv(name, what string) {
	print("ijongo: ", name, ": ", what, "\n")
	exit(2)
}
