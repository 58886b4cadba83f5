package textfile

import "testing"

func TestDecode(t *testing.T) {
	for data, want := range map[string]string{
		"":                             "",
		"a\r\nb\rc\xff":                "a\r\nb\rc\xff",
		"\xef\xbb\xbfa\n":              "a\n",
		"a\rb\r":                       "a\nb\n",
		"\xff\xfe\xfc\x00\n\x00":       "ü\n",
		"\xfe\xff\xd8\x3d\xde\x00\x00": "😀\ufffd",
	} {
		if got := string(Decode([]byte(data))); got != want {
			t.Errorf("Decode(%q) = %q, want %q", data, got, want)
		}
	}
}
