package nodes

import (
	"flag"
	"fmt"
	"hash/crc32"
	"math/rand"
	"regexp"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
)

var (
	inputs    = flag.Int("inputs", 0, "first play `N` random inputs")
	digests   = flag.Bool("digests", false, "print the hashes of each input's timeline and counters")
	backwards = flag.Bool("backwards", false, "play the last input first")
)

const events = 200

// address matches what %v prints of a pointer in a message.
var address = regexp.MustCompile(`0x[0-9a-f]+`)

func playInputs(format *sim.Format, h sim.Harness) {
	player := sim.NewPlayer(format, h)
	for i := range *inputs {
		if *backwards {
			i = *inputs - 1 - i
		}
		input := sim.Random(rand.New(rand.NewSource(int64(i))), format.Layout(), events, nil)
		if !*digests {
			player.Play(input)
			continue
		}
		timeline := crc32.NewIEEE()
		ijon.Trace(func(line string) {
			if strings.Contains(line, "0x") {
				line = address.ReplaceAllString(line, "")
			}
			fmt.Fprintln(timeline, line)
		})
		clear(ijon.Counters())
		violation := player.Play(input)
		ijon.Trace(nil)
		fmt.Printf("input %d: %08x %08x %v\n", i, timeline.Sum32(), crc32.ChecksumIEEE(ijon.Counters()), violation)
	}
}
