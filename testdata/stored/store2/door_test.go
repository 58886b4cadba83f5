package door

import "testing"

func FuzzDoor(f *testing.F) {
	f.Fuzz(func(t *testing.T, keys []byte) {
		if Open(keys) {
			t.Fatal("the door is open")
		}
	})
}
