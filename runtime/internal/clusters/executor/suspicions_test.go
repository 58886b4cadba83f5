//go:build go1.27

package executor

import "testing"

func TestNegation(t *testing.T) {
	for condition, want := range map[string]bool{
		"!cfg.Sealed": true, "cfg.Storage != MemoryStorage": true, "s != store.Memory": true, `name != "ledger"`: true,
		"cfg.Sealed": false, "cfg.Mirror != nil": false, "cfg.MaxAge != 0": false, `cfg.Durable != ""`: false,
	} {
		if got := negation.MatchString(condition); got != want {
			t.Errorf("%s is a negation: %v, want %v", condition, got, want)
		}
	}
}
