//go:build go1.27

package scenario

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// current returns the text of a stored scenario with the first line of today's version.
func current(text []byte) string {
	return strings.NewReplacer(magic+" 1\n", ForCluster.FirstLine()+"\n", magic+" 2\n", ForNodes.FirstLine()+"\n").Replace(string(text))
}

func TestVersion3NamesItsEngine(t *testing.T) {
	for file, want := range map[string]Engine{"version3-cluster.scenario": ForCluster, "version3-nodes.scenario": ForNodes} {
		if s := readFixture(t, "testdata/"+file); s.Engine != want || len(s.Steps) != 2 {
			t.Errorf("%s is %v, and has %d steps", file, s.Engine, len(s.Steps))
		}
	}
}

func fixture(t *testing.T) []byte {
	text, err := os.ReadFile("testdata/version1.scenario")
	if err != nil {
		t.Fatal(err)
	}
	return []byte(strings.Replace(string(text), `"l.n += 1"`, "`l.n += 1`", 1)) // as Format writes a statement
}

func mustParse(t *testing.T, text string) *Scenario {
	t.Helper()
	s, err := Parse([]byte(text))
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	return s
}

func TestDigest(t *testing.T) {
	text, err := os.ReadFile("testdata/digest.scenario")
	if err != nil {
		t.Fatal(err)
	}
	if s := mustParse(t, string(text)); s.Digest != 0xc0ffee12345678 || string(s.Format()) != current(text) {
		t.Errorf("digest %x, and formatted as\n%s", s.Digest, s.Format())
	}
}

func TestLosing(t *testing.T) {
	text, err := os.ReadFile("testdata/losing.scenario")
	if err != nil {
		t.Fatal(err)
	}
	if s := mustParse(t, string(text)); s.Steps[0].Losing != "all" || s.Steps[1].LosingOf != "MANIFEST-000004" || string(s.Format()) != current(text) {
		t.Errorf("formatted as\n%s", s.Format())
	}
	for step, want := range map[string]string{
		"at 1s: powercut a, losing":                             "want one of writes, all, names, tail, head",
		"at 1s: powercut a, losing all of *.wal":                "without a directory or a pattern",
		"at 1s: kill a, losing all":                             "only a power cut",
		"from 1s to 2s when rare on a: powercut it, losing all": "without a window",
	} {
		if _, err := Parse([]byte("ijongo scenario 3 for a cluster\n" + step)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", step, err, want)
		}
	}
}

func TestLimit(t *testing.T) {
	text, err := os.ReadFile("testdata/hang.scenario")
	if err != nil {
		t.Fatal(err)
	}
	if s := mustParse(t, string(text)); s.Limit != 150*time.Millisecond || string(s.Format()) != current(text) {
		t.Errorf("limit %v, and formatted as\n%s", s.Limit, s.Format())
	}
}

// The fixture has every setting and every verb of a cluster.
func TestVersion1(t *testing.T) {
	text := string(fixture(t))
	s := mustParse(t, text)
	if got := string(s.Format()); got != current([]byte(text)) {
		t.Errorf("formatted as\n%s", got)
	}
	verbs := map[Verb]bool{}
	for _, step := range s.Steps {
		verbs[step.Verb] = true
	}
	if len(verbs) != int(Do)+1 {
		t.Errorf("the fixture has %d of %d verbs", len(verbs), Do+1)
	}
	want := Step{
		Pos: Pos{26, 1}, Delay: 3 * time.Millisecond, Seed: DefaultSeed(6),
		When: &Trigger{
			Pos: Pos{26, 6}, Name: "installs", Nth: 11,
			On: Target{Pos: Pos{26, 18}, Kind: Holder, State: State{Pos: Pos{26, 26}, Name: "node.role", Value: "Follower"}},
		},
		Verb: PowerCut, Target: Target{Pos: Pos{26, 79}, Kind: It}, For: time.Second,
	}
	if got := s.Steps[6]; !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v, %#v", got, got.When)
	}
}

// Only the ijongo command decodes UTF-16. Plain go test has to refuse such a file, and must not overlook it.
func TestUTF16IsListedAndRefused(t *testing.T) {
	var wide []byte
	for _, u := range utf16.Encode([]rune("\ufeffijongo scenario 3 for nodes\r\ntest FuzzKV\r\n")) {
		wide = append(wide, byte(u), byte(u>>8))
	}
	if _, err := Parse(wide); err == nil || !strings.Contains(err.Error(), "1:1: the text is UTF-16") {
		t.Errorf("got the error %v, want one about UTF-16", err)
	}

	pkg := t.TempDir()
	dir := filepath.Join(pkg, "testdata", "scenarios")
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(filepath.Join(dir, "lost.txt"), wide, 0o644)); err != nil {
		t.Fatal(err)
	}
	if files := Saved(pkg); len(files) != 1 || files[0].Test != "FuzzKV" {
		t.Errorf("got %v, want one scenario of FuzzKV", files)
	}
}

func TestFilesAsEditorsSaveThem(t *testing.T) {
	text := string(fixture(t))
	for name, variant := range map[string]string{
		"CRLF":             strings.ReplaceAll(text, "\n", "\r\n"),
		"BOM":              "\ufeff" + text,
		"comments":         "# why\n\n" + strings.ReplaceAll(text, "\n", " # so\n"),
		"indented":         strings.ReplaceAll(text, "\n", "\n\t"),
		"no final newline": strings.TrimSpace(text),
		"other spellings":  strings.NewReplacer("250us", "250µs", "upgrade", "downgrade", `"KV=wal,nosnapshots"`, "KV=wal,nosnapshots", "role = ", "role=", "machines a b", "machines a, b").Replace(text),
	} {
		if !Is([]byte(variant)) {
			t.Errorf("%s: not recognized", name)
		}
		if got := string(mustParse(t, variant).Format()); got != current([]byte(text)) {
			t.Errorf("%s: read as\n%s", name, got)
		}
	}
}

func TestMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"at 1: kill a":                           `2:4: want a duration with its unit, found "1" (write, for example: at 1.5s: kill a)`,
		"at 1s kill a":                           `2:7: want ":", found "kill"`,
		"at -1s: kill a":                         "2:4: negative duration",
		"at 25h: kill a":                         "2:4: duration 25h is too long",
		"at 1s: partiton a from b":               "2:8: unknown action \"partiton\" (did you mean partition? write, for example: partition a from b c for 1s)",
		"expcet torn":                            "2:1: unknown word \"expcet\" (did you mean expect? ",
		"at 1s: crash a":                         "2:8: want one of wait, kill, powercut,",
		"at 1s: kill":                            "2:12: want a machine, it, peers, peer, all or whoever, found the end of the line",
		"at 1s: kill it":                         "2:8: it and its peers need a trigger",
		"at 1s: kill a for 1s 2s":                `2:22: unexpected "2s"`,
		"at 1s: partition a":                     `2:19: want "from"`,
		"at 1s: delay a by 1s":                   "2:8: only the goroutine of a trigger can be delayed",
		"at 1s: drop a to b by 25":               "2:23: want a share from 0.2% to 100%",
		"at 1s: kill whoever leads":              "2:21: only an annotation with a value lasts",
		"when x on it: kill it":                  "2:11: it and its peers need an earlier trigger",
		"when x, 0th time: kill it":              "2:9: want a count",
		"when x: join it":                        "2:9: who joins has to be known",
		"at 1s: skew a by 1s for 2m, outage":     "2:8: an outage is a crash, pause or partition that ends",
		"at 1s: kill a for ever, outage":         "2:8: an outage is a crash, pause or partition that ends",
		"when rare: kill it":                     "2:6: rare and aimed need a window",
		"from 2s to 1s when rare on a: kill it":  "2:12: the window ends before it begins",
		"from 1s to 2s when x on a: kill it":     "2:20: a window is for the first rare or aimed on one machine",
		"from 1s to 2s when rare on a: pause it": "2:31: a window takes only",
		"expect “x”":                             `2:8: quote “ (write ")`,
		`expect "x`:                              "2:8: malformed string",
		"expect two words":                       `2:12: unexpected "words"`,
		"seed 1\nseed 2":                         "3:1: a second seed (the first is in line 2",
		"clients":                                `2:8: want "near", found the end of the line (write, for example: clients near steps)`,
		"clients near moves":                     `2:14: want "steps", found "moves"`,
		"sead 1":                                 `2:1: unknown word "sead"`,
		"known (":                                "2:7: error parsing regexp",
		"date 31.1.2030":                         "2:6: not a date",
		"env \"=on\"":                            "2:5: not a variable",
		"fails 3 of 2":                           "2:7: 3 of 2 seeds",
		strings.Repeat("at 1s: wait\n", 402):     "403:1: too many steps",
	} {
		if _, err := Parse([]byte("ijongo scenario 3 for a cluster\n" + text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.50s:\n got %v\nwant %s", text, err, want)
		}
	}
	for text, want := range map[string]string{
		"":                              "1:1: empty scenario",
		"seed 1":                        `1:1: want "ijongo"`,
		"ijongo scenario 4 for nodes":   "1:17: scenario of version 4",
		"ijongo scenario 3":             "1:18: the first line names no engine",
		"ijongo scenario 3 for servers": "1:23: unknown engine",
		"ijongo scenario 2 for nodes":   "1:17: version 2 names no engine (write 3",
		"ijongo scenario 0":             "1:17: there is no version 0",
	} {
		if _, err := Parse([]byte(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestEveryLossSurvivesItsText(t *testing.T) {
	for loss := 1; loss <= 256; loss++ {
		a := Action{Verb: Drop, Target: Machines("a"), Other: Machines("b"), Loss: loss}
		if got := mustParse(t, fmt.Sprint("ijongo scenario 3 for a cluster\nat 0s: ", a)).Steps[0].Loss; got != loss {
			t.Errorf("%v is %d of 256, want %d", a, got, loss)
		}
	}
}

// Whatever Parse accepts of a damaged file is formatted as text that means the same.
func TestDamagedFiles(t *testing.T) {
	text, rng := fixture(t), rand.New(rand.NewSource(1))
	for range 5000 {
		damaged := append([]byte(nil), text...)
		const alphabet = " \n\"`#:,=-0a\xff\x00"
		damaged[rng.Intn(len(text))] = alphabet[rng.Intn(len(alphabet))]
		s, err := Parse(damaged)
		if err != nil {
			continue
		}
		if once := s.Format(); !bytes.Equal(mustParse(t, string(once)).Format(), once) {
			t.Fatalf("formatted differently the second time:\n%s", damaged)
		}
	}
}

func ExampleParse() {
	s, err := Parse([]byte(`ijongo scenario 3 for a cluster
when role becomes Leader, 2nd time: partition it from peers for 1200ms
after 300ms: powercut peer for 1s`))
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, step := range s.Steps {
		fmt.Println(step)
	}
	// Output:
	// when role becomes Leader, 2nd time: partition it from peers for 1.2s
	// after 300ms: powercut peer for 1s
}

func TestVerbsHaveTheirRows(t *testing.T) {
	for verb, word := range map[Verb]string{
		Wait: "wait", Kill: "kill", PowerCut: "powercut", Stop: "stop", Wipe: "wipe", Corrupt: "corrupt", Upgrade: "upgrade",
		Start: "start", Join: "join", Pause: "pause", Delay: "delay", Partition: "partition", Block: "block", Drop: "drop",
		Slow: "slow", Reset: "reset", Skew: "skew", FailDisk: "faildisk", FillDisk: "filldisk", FillBlocks: "fillblocks", SlowDisk: "slowdisk",
		Heal: "heal", Do: "do",
	} {
		if verb.String() != word {
			t.Errorf("verb %d is %v, want %s", int(verb), verb, word)
		}
	}
	for v, m := range fault.Actions {
		s, err := Parse([]byte("ijongo scenario 3 for a cluster\nwhen elected: " + m.Example))
		if err != nil {
			t.Errorf("%s: %v", m.Example, err)
		} else if a := s.Steps[0].Action; a.Verb != Verb(v) || a.String() != strings.ReplaceAll(m.Example, `"`, "") {
			t.Errorf("%s is read as %v", m.Example, a)
		}
	}
}

func TestOutage(t *testing.T) {
	const text = "ijongo scenario 3 for a cluster\nseed 0\n\nat 1s: kill outage for 2m0s, outage, seed 7\nwhen outage: after 1ms, pause it, outage\nat 5s: kill outage\n"
	s := mustParse(t, text)
	if got := string(s.Format()); got != text || !s.Steps[0].Outage || !s.Steps[1].Outage || s.Steps[2].Outage {
		t.Errorf("%+v, formatted as\n%s", s.Steps, got)
	}
}

func TestNearSteps(t *testing.T) {
	const text = "ijongo scenario 3 for a cluster\nseed 0\nthink 4ms\nclients near steps\n\nat 1s: kill clients\n"
	s := mustParse(t, text)
	if got := string(s.Format()); got != text || !s.NearSteps {
		t.Errorf("%+v, formatted as\n%s", s, got)
	}
}

func TestStoredClients(t *testing.T) {
	text, err := os.ReadFile("testdata/clients.scenario")
	if err != nil {
		t.Fatal(err)
	}
	s, err := Parse(text)
	if err != nil || !s.Sticky || !s.QuietOutages || string(s.Format()) != current(text) {
		t.Errorf("got %+v, %v", s, err)
	}
}
