package folder

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// NameOf returns a file name for something, such as a failure by its key: what is shown of
// it, and a hash.
func NameOf(key, shown string) string { return Slug(shown) + "-" + hashOf(key) }

func hashOf(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:4])
}

// Slug returns the letters and digits of s, for a file name.
func Slug(s string) string {
	const longest = 40
	words := strings.FieldsFunc(strings.ToLower(s), func(r rune) bool {
		return !('a' <= r && r <= 'z' || '0' <= r && r <= '9')
	})
	out := strings.Join(words, "-")
	if len(out) > longest {
		out = strings.TrimRight(out[:longest], "-")
	}
	return cmp.Or(out, "failure")
}

// Matches reports whether a run fails as f did. Of an input in testdata only the name is known, which ends
// with the hash of its key.
func (f *Failure) Matches(o wire.Outcome) bool {
	if f.Key != "" {
		return o.FailsWith(f.Key)
	}
	return strings.HasSuffix(f.Name, hashOf(o.Key)) || o.Former != "" && strings.HasSuffix(f.Name, hashOf(o.Former))
}
