//go:build go1.27

package scenario

import (
	"bytes"
	"strings"
	"testing"
)

const (
	savedNodes = "ijongo scenario 3 for nodes\ntest FuzzLog\nseed 319025\nwork 1us\n\n" +
		"do write on a, was ready\npowercut a for 0s, was ready\ndo write on b, was rejected\n\n" +
		"expect \"all nodes agree\"\ncheck \"all nodes agree\"\nfails 100 of 100\nrun fb97419306990759 go1.27.0 v0.1.0\n"
	savedCluster = "ijongo scenario 3 for a cluster\ntest FuzzKV\nmachines a b\nseed 7\n\n" +
		"at 1s: kill a for 1s, was ready\nafter 5ms: do add on a, got an error\n\n" +
		"expect lost\nready 3ms\nfails 17 of 20\nrun e922bfb038e7e70b go1.27.0 v0.1.0\ndigest f276f095a2597fd6\n"
)

func TestEveryPrefixOfSavedFileIsRefused(t *testing.T) {
	for _, formatted := range []string{savedNodes, savedCluster} {
		text := FileText([]byte(formatted))
		for n := range len(text) - 1 { // the last byte is only the final newline
			_, err := ParseFile("x.scenario", text[:n])
			if err == nil || n >= len(openingLine) && !strings.Contains(err.Error(), "cut off") {
				t.Fatalf("got %v for\n%s", err, text[:n])
			}
		}
		if got := string(BareText(text)); got != formatted {
			t.Errorf("BareText returns\n%s", got)
		}
	}
}

func TestSavedFileSurvivesEditors(t *testing.T) {
	for _, formatted := range []string{savedNodes, savedCluster} {
		for _, text := range [][]byte{[]byte(formatted), FileText([]byte(formatted))} {
			for name, saved := range map[string][]byte{
				"unchanged":        text,
				"CRLF":             bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")),
				"BOM":              append([]byte("\ufeff"), text...),
				"no final newline": bytes.TrimSpace(text),
				"spaces":           bytes.ReplaceAll(text, []byte("\n"), []byte(" \n\t")),
				"comments":         []byte("# why\n" + string(text) + "# more\n"),
			} {
				s, err := ParseFile("lost-0123abcd.scenario", saved)
				if err != nil || string(s.Format()) != formatted {
					t.Errorf("%s: got %v for\n%s", name, err, saved)
				}
			}
		}
	}
}

func TestCutOffFilesOfEarlierReleases(t *testing.T) {
	// The name of a failure shows any cut up to the first line after the steps.
	for _, text := range []string{savedNodes, savedCluster} {
		for n := range strings.Index(text, "expect ") + len("expect ") {
			if _, err := ParseFile("lost-0123abcd.scenario", []byte(text[:n])); err == nil {
				t.Fatalf("no error for\n%s", text[:n])
			}
		}
	}
	steps, _, _ := strings.Cut(savedNodes, "\nexpect")
	for _, test := range []struct{ name, text, want string }{
		{"effects without results", steps, "8:28: the scenario is cut off: its steps record"},
		{"half a hash", savedCluster[:len(savedCluster)-5], "it ends within a hash"},
		{"declared whole", steps + "# end\n", ""},
		{"results deleted from a new file", string(FileText([]byte(steps))), ""},
		{"line added to a new file", string(FileText([]byte(savedNodes))) + "needs ijongo test", ""},
		{"only expect deleted", steps + "fails 3 of 4\n", ""},
		{"written by hand", "ijongo scenario 3 for nodes\ntest FuzzLog\nseed 1\n\ndo write on a", ""},
		{"effects written by hand", "ijongo scenario 3 for nodes\ndo write on a, succeeded\n", ""},
	} {
		_, err := ParseFile("lost.scenario", []byte(test.text))
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", test.name, err, test.want)
		}
	}
}

func TestOnlyRequestsAreRejected(t *testing.T) {
	const want = `2:9: only a request can have the clause "was rejected"`
	if _, err := Parse([]byte("ijongo scenario 3 for nodes\nkill a, was rejected\n")); err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}
