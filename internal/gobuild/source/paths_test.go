package source

import (
	"os"
	"testing"
)

func TestHide(t *testing.T) {
	args := os.Args
	defer func() { os.Args = args }()
	named := t.TempDir()
	os.Args = []string{"ijongo", "-dir=" + named}
	t.Setenv("HOME", "/home/a+b&c")
	t.Setenv("TMPDIR", "/main")
	for text, want := range map[string]string{
		"replay " + named + "/input":                        "replay $DIR/input",
		`<main>/home/a&#43;b&amp;c/x</main>`:                `<main>$HOME/x</main>`,
		`"f()\n\t/home/a+b\u0026c/x.go:1\n/main/y"`:         `"f()\n\t$HOME/x.go:1\n$TMPDIR/y"`,
		"&#x9;/srv/ann/kv/x.go:1 (/srv/ann/go/a.s:2)":       "&#x9;…/kv/x.go:1 (…/go/a.s:2)",
		"GET /a/b/c /ijongo/go/src/kv/x.go:1 kv/a/b/x.go:1": "GET /a/b/c /ijongo/go/src/kv/x.go:1 kv/a/b/x.go:1",
	} {
		if got := Machine().Hide(text); got != want {
			t.Errorf("%s becomes %s, want %s", text, got, want)
		}
	}
}
