//go:build go1.27

package feedback

import (
	"fmt"
	"testing"
)

func TestUnstableIsListedMostFrequentFirst(t *testing.T) {
	n := NewNotes("")
	for i := range 20 {
		for times := 0; times <= i%5; times++ {
			n.Unstable(fmt.Sprintf("%c", 'a'+i))
		}
	}
	if got := fmt.Sprint(n.MostUnstable()); got != "[e j o t d i n s c h]" {
		t.Error(got)
	}
}
