package quote

import "testing"

func TestSentenceKeepsPunctuationOutsideOfCode(t *testing.T) {
	const want = "in `m.(*T).F`, from `m.(*T).G`: it fails"
	if got := Sentence("in m.(*T).F, from m.(*T).G: it fails"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
