package folder

import (
	"errors"
	"testing"
)

// TestSameSeeds: two seeds are the same, and have ended a process of the campaign before.
func TestSameSeeds(t *testing.T) {
	f := &Folder{Dir: t.TempDir()}
	in, err := f.intake()
	if err != nil {
		t.Fatal(err)
	}
	input := []byte("x")
	if err := errors.Join(in.add(input), f.Bury(0, input)); err != nil {
		t.Fatal(err)
	}
	if in, err = f.intake(); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(in.force(input), in.force(input)); err != nil {
		t.Error(err)
	}
	if n, _, err := f.inspect(); n != 1 || err != nil {
		t.Errorf("%d live inputs, %v", n, err)
	}
}
