//go:build go1.27

package schedule

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Stored schedules have to mean for ever what they meant, so the golden file has no -update.
const goldenFile = "testdata/schedules.golden"

// storedEvents is how many kinds of event stored schedules select from.
const storedEvents = 22

type shape struct {
	machines, mostDown, versions int
	startup                      time.Duration
	withoutOne, aimed            bool
}

var shapes = []shape{
	{machines: 1},
	{machines: 2, versions: 2, aimed: true},
	{machines: 3},
	{machines: 3, versions: 3, withoutOne: true, startup: time.Second},
	{machines: 3, versions: 2, mostDown: 1, aimed: true},
	{machines: 5, mostDown: 2, withoutOne: true, aimed: true},
	{machines: 16, versions: 2, mostDown: 5},
}

// masks begin with the default, all, and the complement of Disk.
var masks = []fault.Class{
	0x09bf, 0x1fff, 0xe85f, fault.Upgrade | fault.Downgrade,
	fault.Kill, fault.Power, fault.Pause, fault.Partition, fault.Slow, fault.Disk, fault.Clock,
	fault.Stop, fault.Join, fault.Wipe, fault.Corrupt, fault.Upgrade, fault.Downgrade,
}

func (s shape) spec(faults fault.Class) *scope.Spec {
	c := &scope.Spec{Faults: faults, MostDown: s.mostDown, Startup: s.startup, WithoutOne: s.withoutOne, Aimed: s.aimed}
	for i := 0; i < s.machines; i++ {
		c.Machines = append(c.Machines, string(rune('a'+i)))
		for v := 0; v < s.versions && i != 1; v++ { // b has none
			c.Versions[i] = append(c.Versions[i], fmt.Sprint("v", v))
		}
	}
	return c
}

func (s shape) convert(faults fault.Class, input []byte) *scenario.Scenario {
	return decode(s.spec(faults), input).Scenario()
}

// noise returns n bytes that depend on nothing but the seed.
func noise(seed, n int) []byte {
	var all []byte
	var counter [16]byte
	binary.LittleEndian.PutUint64(counter[:], uint64(seed))
	for i := 0; len(all) < n; i++ {
		binary.LittleEndian.PutUint64(counter[8:], uint64(i))
		sum := sha256.Sum256(counter[:])
		all = append(all, sum[:]...)
	}
	return all[:n]
}

// stored returns an input like those that the search stores: each kind is a position.
func stored(seed, size int) []byte {
	input := noise(seed, size)
	for at := 11; at < size; at += 6 {
		input[at] %= storedEvents
	}
	return input
}

// inputSizes include inputs that end in the header or in a record, and one that is too long.
var inputSizes = []int{0, 5, 11, 17, 20, 41, 161, 161, 611, 2500}

// golden returns a step of each kind of event in words, and a digest of 60 inputs for each shape
// and mask. It counts the verbs in these.
func golden(verbs map[scenario.Verb]int) []byte {
	var b bytes.Buffer
	for kind := range storedEvents {
		for seed := range 3 {
			input := noise(100*kind+seed, 17)
			input[11] = byte(kind)
			fmt.Fprintf(&b, "%x %v\n", input, shapes[3].convert(fault.All, input).Steps[0])
		}
	}
	for _, s := range shapes {
		for _, mask := range masks {
			h := sha256.New()
			for seed := 0; seed < 6*len(inputSizes); seed++ {
				converted := s.convert(mask, stored(seed, inputSizes[seed%len(inputSizes)]))
				h.Write(asVersion1(converted))
				for _, step := range converted.Steps {
					fmt.Fprintln(h, int64(step.For), int64(step.By)) // the text of some verbs leaves them out
					verbs[step.Verb]++
				}
			}
			fmt.Fprintf(&b, "%v %04x %x\n", s, uint16(mask), h.Sum(nil)[:8])
		}
	}
	return b.Bytes()
}

func compareWithFile(t *testing.T, output []byte, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	got, want := strings.Split(string(output), "\n"), strings.Split(string(text), "\n")
	if len(got) != len(want) {
		t.Fatalf("%d lines, and %s has %d", len(got), file, len(want))
	}
	for i := range want {
		if got[i] != want[i] {
			t.Errorf("%s:%d:\ngot  %s\nwant %s", file, i+1, got[i], want[i])
		}
	}
}

func TestGolden(t *testing.T) {
	verbs := map[scenario.Verb]int{}
	compareWithFile(t, golden(verbs), goldenFile)
	for verb := scenario.Wait; verb <= scenario.SlowDisk; verb++ {
		if verbs[verb] == 0 && verb != scenario.Start {
			t.Errorf("no input has the verb %v", verb)
		}
	}
}

// asVersion1 returns the text of a scenario with the first line that it had when the golden files were written.
func asVersion1(s *scenario.Scenario) []byte {
	return bytes.Replace(s.Format(), []byte(scenario.ForCluster.FirstLine()), []byte("ijongo scenario 1"), 1)
}
