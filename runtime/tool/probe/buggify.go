//go:build go1.27

package probe

import (
	"fmt"
	"os"
	"strconv"
	"sync/atomic"
)

// A buggify site is enabled in one of enabledIn runs, and then fires at one of firesIn visits.
const enabledIn, firesIn = 4, 4

// maxShown bounds the firings of one site that the timeline of a process has.
const maxShown = 16

// notFired is the value in reports of a visit that goes the usual way.
const notFired = "not fired"

// Buggify returns 0 if the program is to go its usual way, and else which of the choices it is
// to take, counting from 1. Site stands for the annotation from build to build. The result is
// a function of the run's seed, and 0 if there is none.
func Buggify(id ID, site uint64, choices ...string) int {
	seed, ok := buggifySeed()
	if !ok {
		return 0
	}
	draw := mix(seed ^ site)
	if draw%enabledIn != 0 && !awaited(id) {
		listValue(id, 0, notFired)
		return 0
	}
	counts := insts.find(id, 0) // its action counts visits, its situation firings
	if counts >= 0 {
		draw = mix(draw + insts.action[counts].Add(1))
	}
	if world != nil {
		draw = mix(draw ^ world.Instant())
	}
	if draw%firesIn != 0 {
		listValue(id, 0, notFired)
		return 0
	}
	choice := int(draw / firesIn % uint64(len(choices)))
	if counts >= 0 {
		showFiring(id, choices[choice], insts.now[counts].Add(1))
	}
	listValue(id, uint64(1+choice), choices[choice])
	visit(VisitPlace, id, 0, 0)
	return 1 + choice
}

// awaited reports whether a scenario waits for a site. That enables it whatever the seed.
func awaited(id ID) bool { return world != nil && world.Awaits(describe(id).Name) }

func showFiring(id ID, choice string, nth uint64) {
	switch {
	case !on && nth == 1:
		fmt.Fprintf(os.Stderr, "ijon: buggify %s: %s\n", describe(id).Name, choice)
	case Tracing() && nth < maxShown:
		traceValue(id, 0, func(Annotation) string { return choice })
	case Tracing() && nth == maxShown:
		traceValue(id, 0, func(Annotation) string { return choice + " (later ones are not shown)" })
	}
}

func buggifySeed() (seed uint64, ok bool) {
	switch {
	case world != nil:
		return world.Seed(), true
	case on:
		return random.seed, true
	}
	seed = testSeed.Load()
	return seed, seed != 0
}

// EnvBuggify names the environment variable with the seed of [Buggify] in instrumented tests
// that no engine runs. Without it, or with 0, no site fires there.
const EnvBuggify = "IJONGO_BUGGIFY"

// testSeed is that of the test that was started last, or 0.
var testSeed atomic.Uint64

// seedTest gives each test its own sites, which are the same if it runs alone.
func seedTest(name string) {
	text := os.Getenv(EnvBuggify)
	if text == "" || on {
		return
	}
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		fmt.Fprintf(os.Stderr, "ijongo: %s=%s: not a seed (write a number)\n", EnvBuggify, text)
		os.Exit(2)
	}
	if seed != 0 {
		insts.clear()
		testSeed.Store(some(HashString(mix(seed), name)))
	}
}
