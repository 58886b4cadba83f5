package simulator

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var recordReads = flag.Bool("reads", false, "add the reads of all toolchains to reads.txt")

const readsHeader = `# The calls that read the real clock or randomness in the files that the simulator patches.
# Give a new one an edit unless no run can depend on it; then: go test ./simulator -run TestReads -reads
`

// TestReads checks that reads.txt has each patched file, and the reads of each toolchain.
func TestReads(t *testing.T) {
	known, err := parseReads(knownReads)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]tally{}
	for _, e := range edits {
		if strings.HasSuffix(e.file, ".go") && all[e.file] == nil {
			all[e.file] = tally{}
			maps.Copy(all[e.file], known[e.file])
		}
	}
	eachGo(t, func(t *testing.T) {
		tc, err := toolchainOf(t.Context(), ".")
		if err != nil {
			t.Fatal(err)
		}
		for file, most := range all {
			found, err := tc.reads(file)
			if err != nil {
				t.Fatal(err)
			}
			for read, n := range found {
				most[read] = max(most[read], n)
			}
		}
	})
	text := readsHeader
	for _, file := range slices.Sorted(maps.Keys(all)) {
		if !*recordReads && (known[file] == nil || !maps.Equal(all[file], known[file])) {
			t.Errorf("reads.txt lacks %s or some of its reads (review them, and run this test with -reads)\nknown: %v\nfound: %v", file, known[file], all[file])
		}
		text += file + "\n"
		for _, read := range slices.Sorted(maps.Keys(all[file])) {
			text += fmt.Sprintf("\t%s %d\n", read, all[file][read])
		}
	}
	if *recordReads {
		if err := os.WriteFile("reads.txt", []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// TestNewRead: sources that have gained a read are refused, although all anchors match.
func TestNewRead(t *testing.T) {
	own, err := toolchainOf(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	tc := toolchain{GOROOT: t.TempDir(), GOVERSION: own.GOVERSION}
	gained := map[string]edit{
		"runtime/time.go": {in: "func (t *timer) unlockAndRun(", after: "\tt.when = next\n", add: "\tdelay = nanotime() - t.when\n"},
		"sync/mutex.go":   {in: "func (m *Mutex) Unlock(", after: "m.mu.Unlock()\n", add: "\tdice()\n}\n\n//go:linkname dice runtime.cheaprand\nfunc dice() {\n"},
	}
	for _, e := range edits {
		b, err := os.ReadFile(filepath.Join(own.GOROOT, "src", e.file))
		text, name := string(b), filepath.Join(tc.GOROOT, "src", e.file)
		if change, ok := gained[e.file]; ok && err == nil {
			text, err = change.apply(text)
		}
		if err == nil {
			err = os.MkdirAll(filepath.Dir(name), 0o777)
		}
		if err == nil {
			err = os.WriteFile(name, []byte(text), 0o666)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	files, err := tc.files()
	if err != nil {
		t.Fatal(err)
	}
	cache := t.TempDir()
	tc.untested = true
	if _, err := tc.write(cache, files); err != nil {
		t.Errorf("with %s: %v", envUntested, err)
	}
	tc.untested = false // and the overlay in the cache is not taken
	const want = envUntested + "=1 to try it all the same: runs may then not replay)\n" +
		"runtime/time.go: timer.unlockAndRun calls nanotime (calls: 1, known: 0)\n" +
		"sync/mutex.go: Mutex.Unlock calls dice (calls: 1, known: 0)"
	if _, err := tc.write(cache, files); err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("%v\nwant it to end with %s", err, want)
	}
}

func TestReleases(t *testing.T) {
	const tested, unknown, old = "tested", "unknown", "old"
	for name, want := range map[string]string{
		"go1.27.0": tested, "go1.27rc1": tested, "go1.27.12": tested, "go1.27.1-X:nodwarf5": tested, "go1.27.5 (Red Hat 1.27.5-1)": tested,
		"go1.28rc1": unknown, "go1.28.0": unknown, "go1.100.0": unknown, "go2.0.0": unknown, "devel +1a2b3c": unknown,
		"go1.28-devel_1a2b3c Mon Jan 4": unknown, "devel go1.28-1a2b3c Mon Jan 4": unknown,
		"go1.26.8": old, "go1.9": old,
	} {
		tc := &toolchain{GOVERSION: name}
		if err := tc.checkRelease(); (err != nil) != (want == old) {
			t.Errorf("%s is %s, but its error is %v", name, want, err)
		}
		if tc.isUnknown() != (want == unknown) {
			t.Errorf("%s is %s, but isUnknown returns %t", name, want, tc.isUnknown())
		}
	}
}

func TestAdviceSuitsTheGoLine(t *testing.T) {
	tc := &toolchain{GOVERSION: "go1.99.0", GOMOD: filepath.Join(t.TempDir(), "go.mod")}
	for line, want := range map[string]string{
		"1.26.0":            "use GOTOOLCHAIN=" + NewestGo + ".0,",
		NewestGo[2:] + ".3": "use GOTOOLCHAIN=" + NewestGo + ".3,",
		"1.99":              "upgrade ijongo, or lower the module's go line from 1.99 ",
	} {
		if err := os.WriteFile(tc.GOMOD, []byte("module m\n\ngo "+line+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
		if got := tc.remedy(); !strings.HasPrefix(got, want) {
			t.Errorf("go %s: %s, want %q", line, got, want)
		}
	}
}
