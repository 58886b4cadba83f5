package revision

import "testing"

func TestPlaces(t *testing.T) {
	for _, test := range []struct{ state, numbered, named string }{
		{"example.com/kv.(*Log).Add#2", "example.com/kv.(*Log).Add", ""},
		{"example.com/kv:change in open, line 7", "example.com/kv.open", ""},
		{"kv:old and new differ in (T).M", "kv.(T).M", ""},
		{"kv.(*Log).Add: return nil #2", "", "(*Log).Add"},
		{"node.role", "", ""},
	} {
		if NumberedPlace(test.state) != test.numbered || NamedPlace(test.state) != test.named {
			t.Errorf("%s is numbered in %q and named in %q", test.state, NumberedPlace(test.state), NamedPlace(test.state))
		}
	}
}
