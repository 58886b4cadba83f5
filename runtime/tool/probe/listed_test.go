//go:build go1.27

package probe

import (
	"reflect"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// listing returns an annotation of which so many values are listed.
func listing(t testing.TB, most int) ID {
	id := Declare(VerbSet, "listed")
	Run{}.ListValues([]ID{id}, most)
	t.Cleanup(func() { Run{}.ListValues(nil, 0) })
	return id
}

func newTexts() (texts []string) {
	Run{}.NewValues(func(_ ID, text string) { texts = append(texts, text) })
	return texts
}

func TestListedValues(t *testing.T) {
	id := listing(t, 7)
	long := strings.Repeat("x", 40)
	for range 2 {
		Listed(id, HashBool(HashInt(Hash, -3), true))
		Listed(id, HashFloat(HashString(Hash, "a\n"), 1.5))
		Listed(id, HashEnum(Hash, time.March))
		Listed(id, HashAny(HashAny(Hash, nil), uint8(4)))
		Listed(id, HashString(Hash, long+"y"))
		Listed(id, 12)
	}
	Listed(id, HashUint(Hash, 7))
	Listed(id, HashUint(Hash, 8)) // there is no room for it
	want := []string{"(-3, true)", `("a\n", 1.5)`, "March(3)", "(nil, uint8(4))", `"` + long + `"…` + hashTag(hashing.Text(Hash, long+"y")), "12", "7"}
	if got := newTexts(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestGoroutinesListNoWrongValue(t *testing.T) {
	const goroutines, each = 4, 50
	id := listing(t, goroutines*each)
	var all sync.WaitGroup
	for g := range goroutines {
		all.Add(1)
		go func(first int) {
			defer all.Done()
			for n := first; n < first+each; n++ {
				Listed(id, HashString(Hash, strconv.Itoa(n)))
			}
		}(g * each)
	}
	all.Wait()
	got := strings.Join(newTexts(), " ")
	for n := range goroutines * each {
		text := strconv.Itoa(n)
		if strings.Count(got, strconv.Quote(text))+strings.Count(got, hashTag(hashing.Text(Hash, text))) != 1 {
			t.Errorf("%d is not listed once", n)
		}
	}
}

func TestKnownValueDoesNotAllocate(t *testing.T) {
	id := listing(t, 8)
	if n := testing.AllocsPerRun(10, func() { Listed(id, HashEnum(HashString(Hash, "a"), time.May)) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}
