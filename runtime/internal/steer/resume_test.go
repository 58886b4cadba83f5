package steer

import (
	"math/rand"
	"strconv"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// bestOf returns the highest step at which a prefix of the corpus ends.
func bestOf(corpus []Find) (best int) {
	for _, f := range corpus {
		if when := f.Scenario.Steps[len(f.Scenario.Steps)-1].When; when.Name == "step" {
			if n, _ := strconv.Atoi(when.Value); n > best {
				best = n
			}
		}
	}
	return best
}

func stepsOf(s *Search) wire.Topic { return s.Describe(new(wire.Stats)).Topics[2] }

// Campaigns are killed at random, and the next one adopts the corpus in any order, also while it
// searches. The program may have changed, and snapshots may be lost.
func TestResumingAtRandom(t *testing.T) {
	for seed := uint64(1); seed <= 4; seed++ {
		r := rand.New(rand.NewSource(int64(testseed.Of(seed))))
		var corpus []Find
		for life := 0; life < 6; life++ {
			m, changed := newLock(100, r.Intn(3) > 0), life > 3 && r.Intn(2) == 0
			if changed {
				m.secret[r.Intn(4)], m.until = scenario.Heal, r.Intn(6)
			}
			c := searchOf(m, r.Uint64(), false).Config
			c.Goal, c.AtOnce = r.Intn(2) == 0, r.Intn(2) == 0
			s, best := New(m, c), bestOf(corpus)
			r.Shuffle(len(corpus), func(i, j int) { corpus[i], corpus[j] = corpus[j], corpus[i] })
			for rest := corpus; len(rest) > 0 || s.runs < 40; {
				for n := r.Intn(2 + 2*len(rest)); n > 0 && len(rest) > 0; n, rest = n-1, rest[1:] {
					s.Adopt(rest[0].Scenario)
				}
				for key := range m.snapshots {
					if ijon.HashString(uint64(s.runs), key)%8 == 0 {
						m.Drop(key)
					}
				}
				corpus = append(corpus, driveChecked(t, s, m, 1+r.Intn(30))...)
			}
			if got := int(stepsOf(s).Rank); !changed && life <= 4 && got < best {
				t.Errorf("seed %d, campaign %d: the record is %d, and the corpus has a prefix to %d", seed, life, got, best)
			}
		}
	}
}

// driveChecked is drive with a check of the bursts after each run.
func driveChecked(t *testing.T, s *Search, m *model, runs int) (finds []Find) {
	t.Helper()
	for ; runs > 0; runs-- {
		_, more := drive(t, s, m, 1)
		finds = append(finds, more...)
		for a, b := range s.bursts {
			if b != (burst{}) && (b.cell == nil || b.prefix == nil || b.debt <= 0) {
				t.Fatalf("after %d runs the burst of %s is %+v", s.runs, armNames[a], b)
			}
		}
	}
	return finds
}

func TestAStalePrefixDoesNotHideTheNextBest(t *testing.T) {
	first := newLock(8, true)
	_, corpus := drive(t, searchOf(first, 1, false), first, 5000)
	m := newLock(100, true)
	m.secret[7] = scenario.Heal // which no search tries
	s := searchOf(m, 2, false)
	for _, f := range corpus {
		s.Adopt(f.Scenario)
	}
	if drive(t, s, m, 50); bestOf(corpus) != 9 || stepsOf(s).Best != "8" {
		t.Errorf("the corpus leads to %d, and the search is at %+v", bestOf(corpus), stepsOf(s))
	}
}

func TestUntilEndsAChain(t *testing.T) {
	m := newLock(100, true)
	m.until = 3
	s := searchOf(m, 1, false)
	_, corpus := drive(t, s, m, 400)
	before := stepsOf(s)
	drive(t, s, m, 200)
	if after := stepsOf(s); !after.Retired || after.Best != "3" || bestOf(corpus) != 3 || after != before {
		t.Errorf("the corpus leads to %d; after 400 runs %+v, after 600 %+v", bestOf(corpus), before, after)
	}
}

func TestUntilRetiresOneInstance(t *testing.T) {
	s := searchOf(newLock(1, true), 1, false)
	s.locate("step", "1", score{rank: 1, by: 7})
	s.locate("step", "2", score{rank: 2, by: 8})
	s.Note(ijon.Visit{Name: "step", Value: "5", Rank: 5, By: 8, Retired: true})
	if got, top := stepsOf(s), s.named["step"].levels.top(); got.Best != "5" || !got.Retired || top.by != 7 {
		t.Errorf("%+v, and the best level is %+v", got, top.score)
	}
	if c, _ := s.locate("step", "6", score{rank: 6, by: 8}); c != nil {
		t.Error("a retired instance has set a record")
	}
	if _, fresh := s.locate("step", "2", score{rank: 2, by: 7}); !fresh {
		t.Error("the other instance has not")
	}
	for by := uint64(100); by < 100+retiredSlots; by++ {
		s.Note(ijon.Visit{Name: "step", Value: "3", Rank: 3, By: by, Retired: true})
	}
	if s.wants.guides(s.named["step"].slot, 7) {
		t.Error("the topic guides after more retired instances than there is room for")
	}
}
