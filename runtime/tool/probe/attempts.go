//go:build go1.27

package probe

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// An attempt has passed some stages of a suspicion, and waits for the next.
type attempt struct {
	kept     [MaxKept]uint64
	moments  [MaxStages]int32 // at which it has passed each stage so far
	renewed  int32            // the latest moment at which it, or one with the same values, has passed the previous stage
	standing standing
}

// fewAttempts is how many may wait before the needless ones are removed. A timeline shows the earliest attempt that
// passes a stage, so that of a short run stays.
const fewAttempts = 32

// attempts are those that wait for one stage.
type attempts struct {
	dominance dominance
	first     []attempt // at most MaxAttempts; each passage is offered to all, which shows how narrowly it misses

	// A check must not drop attempts, so it has further ones. A passage is offered only to those with its key.
	isCheck    bool
	key        stageKey
	further    map[uint64][]attempt
	numFurther int
}

// A stageKey has the two sides of the equations that a stage demands between a passage and an attempt.
type stageKey struct{ ofPassage, ofAttempt []Term }

func stageKeyOf(s *Stage) (k stageKey) {
	for _, part := range slices.Concat(s.Where, s.Parts) {
		if part.Op != TermEqual || part.Args[0].Type.IsFloat() { // equal floats may differ in their bits
			continue
		}
		x, y := part.Args[0], part.Args[1]
		if x.has(TermKept) {
			x, y = y, x
		}
		if !x.has(TermKept) && !y.readsPassage() {
			k.ofPassage, k.ofAttempt = append(k.ofPassage, x), append(k.ofAttempt, y)
		}
	}
	return k
}

func hashOfTerms(terms []Term, p *Passage, kept *[MaxKept]uint64) (hash uint64) {
	for i := range terms {
		hash = mix(hash+Hash) ^ terms[i].value(p, kept)
	}
	return hash
}

func (w *attempts) isEmpty() bool { return len(w.first)+w.numFurther == 0 }

// offered returns the attempts to which a passage is offered.
func (w *attempts) offered(p *Passage) [2][]attempt {
	if w.numFurther == 0 {
		return [2][]attempt{w.first}
	}
	return [2][]attempt{w.first, w.further[hashOfTerms(w.key.ofPassage, p, nil)]}
}

// add lets an attempt wait, unless one with the same values does. It reports false if there is no room.
func (w *attempts) add(a *attempt) bool {
	if renew(w.first, a) {
		return true
	}
	if len(w.first) >= fewAttempts {
		w.first = w.dominance.prune(w.first, a.renewed)
	}
	if len(w.first) < MaxAttempts {
		w.first = append(w.first, *a)
		return true
	}
	return w.isCheck && w.addFurther(a)
}

func (w *attempts) addFurther(a *attempt) bool {
	key := hashOfTerms(w.key.ofAttempt, nil, &a.kept)
	if renew(w.further[key], a) {
		return true
	}
	w.setFurther(key, w.dominance.prune(w.further[key], a.renewed))
	hasRoom := len(w.further[key]) < MaxAttempts && w.numFurther < MaxFurtherAttempts
	if hasRoom {
		w.setFurther(key, append(w.further[key], *a))
	}
	return hasRoom
}

// setFurther replaces the further attempts of a key.
func (w *attempts) setFurther(key uint64, list []attempt) {
	draw.BeginAside() // a map draws random numbers
	defer draw.EndAside()
	if w.further == nil {
		w.further = map[uint64][]attempt{}
	}
	w.numFurther += len(list) - len(w.further[key])
	if len(list) == 0 {
		delete(w.further, key)
	} else {
		w.further[key] = list
	}
}

// renew reports whether a list has an attempt with the values of a, and gives it the moment of a.
func renew(list []attempt, a *attempt) bool {
	for i := len(list) - 1; i >= 0; i-- { // an equal one is most likely among the latest
		if list[i].kept == a.kept {
			list[i].renewed = a.renewed
			return true
		}
	}
	return false
}

// remove removes the attempts that end, and reports whether there were any. The function may change its attempt.
func (w *attempts) remove(ends func(*attempt) bool) bool {
	without := func(list []attempt) []attempt {
		rest := list[:0]
		for i := range list {
			if !ends(&list[i]) {
				rest = append(rest, list[i])
			}
		}
		return rest
	}
	before := len(w.first) + w.numFurther
	w.first = without(w.first)
	w.eachFurther(func(key uint64, list []attempt) { w.setFurther(key, without(list)) })
	return len(w.first)+w.numFurther < before
}

// eachFurther calls f for each key, in any order.
func (w *attempts) eachFurther(f func(key uint64, list []attempt)) {
	if w.numFurther == 0 {
		return
	}
	draw.BeginAside()
	defer draw.EndAside()
	for key, list := range w.further {
		f(key, list)
	}
}

func (w *attempts) clear() { w.first, w.further, w.numFurther = w.first[:0], nil, 0 }

// save appends the numbers of the first and the further attempts, and then the values that each has kept.
func (w *attempts) save(to []uint64) []uint64 {
	to = append(to, uint64(len(w.first)), uint64(w.numFurther))
	saveAll := func(_ uint64, list []attempt) {
		for i := range list {
			to = append(to, list[i].kept[:]...)
		}
	}
	saveAll(0, w.first)
	w.eachFurther(saveAll)
	return to
}

// load takes what save has appended, and returns the rest.
func (w *attempts) load(from []uint64) (rest []uint64) {
	first, further, rest := from[0], from[1], from[2:]
	for i := range first + further {
		a := attempt{kept: [MaxKept]uint64(rest)}
		if rest = rest[MaxKept:]; i < first {
			w.first = append(w.first, a)
		} else {
			key := hashOfTerms(w.key.ofAttempt, nil, &a.kept)
			w.setFurther(key, append(w.further[key], a))
		}
	}
	return rest
}
