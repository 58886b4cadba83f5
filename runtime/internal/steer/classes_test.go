package steer

import (
	"strconv"
	"testing"
)

// crowded searches a model with two written states and 61 others, which have nearly all visits.
// It returns the injections at each class.
func crowded(t *testing.T, prepare func(*Search)) (written, unwritten uint64) {
	m := newLock(0, true)
	m.crowd = 61
	c := searchOf(m, 1, false).Config
	c.Topics = []Topic{{Name: "often", Weight: 1, Written: true}, {Name: "seldom", Weight: 1, Written: true}}
	for i := 0; i < m.crowd; i++ {
		c.Topics = append(c.Topics, Topic{Name: "crowd " + strconv.Itoa(i), Weight: 1})
	}
	m.secret = verbs // it stays shut, as "step" is no topic
	s := New(m, c)
	prepare(s)
	drive(t, s, m, 400)
	for _, topic := range s.topics {
		if topic.Written {
			written += topic.injections
		} else if unwritten += topic.injections; topic.injections == 0 {
			t.Errorf("no injection at %s", topic.Name)
		}
	}
	return written, unwritten
}

func TestWrittenStatesKeepHalfOfTheEffort(t *testing.T) {
	written, unwritten := crowded(t, func(*Search) {})
	if share := float64(written) / float64(written+unwritten); share < 0.5 || share > 0.75 {
		t.Errorf("%d injections at the written states, %d at the others", written, unwritten)
	}
}

func TestWrittenStatesThatDoNotComeStarveNoOthers(t *testing.T) {
	_, unwritten := crowded(t, func(s *Search) {
		for _, name := range []string{"often", "seldom"} {
			s.locate(name, "", score{})
			s.wants.topics[s.named[name].slot].valued = true // so that no visit counts
		}
	})
	if unwritten < 100 {
		t.Errorf("%d injections", unwritten)
	}
}
