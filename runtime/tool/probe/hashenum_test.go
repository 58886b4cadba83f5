//go:build go1.27

package probe

import "testing"

type testRole int16

func (r testRole) String() string {
	HashEnum(Hash, r) // as an annotation in the method would
	return [...]string{"Follower", "Leader"}[r]
}

func TestHashEnum(t *testing.T) {
	r := testRole(-300)
	if got, want := HashEnum(Hash, r), HashInt(Hash, -300); got != want {
		t.Errorf("hash %x, that of the number is %x", got, want)
	}
	if n := testing.AllocsPerRun(10, func() { r--; HashEnum(Hash, r) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
	Trace(func(string) {})
	defer Trace(nil)
	h := HashEnum(HashEnum(HashString(Hash, "a"), testRole(1)), testRole(7))
	if got, want := valuesOf(h), "a, Leader (1), 7"; got != want {
		t.Errorf("the timeline has %q, want %q", got, want)
	}
	if got, want := hashedOf(h).plain, "a, 1, 7"; got != want {
		t.Errorf("a scenario has %q, want %q", got, want)
	}
}

func BenchmarkHashEnum(b *testing.B) {
	h := Hash
	for i := 0; i < b.N; i++ {
		h = HashEnum(h, testRole(i))
	}
}
