package deep

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const root = "../.."

func bugsOf(t *testing.T, figure string) []Bug {
	t.Helper()
	bugs, err := Bugs(root, figure)
	if err != nil {
		t.Fatal(err)
	}
	return bugs
}

func libraryOf(b Bug) string { return b.Library.Name }

func plant(t *testing.T, l Library) (harness string) {
	t.Helper()
	harness, err := l.Plant(t.Context(), root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return harness
}

// The rules of each library apply, and its harness then has at most 15 annotations, of which none is a check.
func TestLibraries(t *testing.T) {
	libraries, err := Libraries(root)
	if err != nil {
		t.Fatal(err)
	}
	annotation := regexp.MustCompile(`(?m)^(at|after|before|watch) |//ijon:`)
	check := regexp.MustCompile(`(?m)(: |:\s*\\\s+|//ijon:)(always|agree|unreachable) `)
	for _, l := range libraries {
		harness := plant(t, l)
		sidecars, sidecarsErr := filepath.Glob(filepath.Join(harness, "*.ijon"))
		sources, sourcesErr := filepath.Glob(filepath.Join(harness, "*.go"))
		if err := cmp.Or(sidecarsErr, sourcesErr); err != nil || len(sidecars) != 1 {
			t.Errorf("%s has the sidecars %q, want one (%v)", l.Name, sidecars, err)
		}
		var all []byte
		for _, file := range append(sidecars, sources...) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, text...)
		}
		if n := len(annotation.FindAll(all, -1)); n == 0 || n > 15 || check.Match(all) {
			t.Errorf("%s has %d annotations and the checks %q, want 1 to 15 and none", l.Name, n, check.FindAll(all, -1))
		}
	}
}

// costsOver reports whether both random searches need more than so many CPU seconds for a find.
func (b Bug) costsOver(seconds float64) bool {
	return b.Random.CPU/float64(max(b.Random.Finds, 1)) > seconds && b.Swarm.CPU/float64(max(b.Swarm.Finds, 1)) > seconds
}

func (b Bug) witness() string { return filepath.Join("witnesses", b.Name+".scenario") }

func (b Bug) hasWitness() bool {
	_, err := os.Stat(b.witness())
	return err == nil
}

// cost is infinite for a bug that no random search has found.
func (b Bug) cost() float64 {
	return (b.Random.CPU + b.Swarm.CPU) / float64(b.Random.Finds+b.Swarm.Finds)
}

func byCost(a, b Bug) int {
	hashA := sha256.Sum256([]byte(a.Name))
	hashB := sha256.Sum256([]byte(b.Name))
	return cmp.Or(cmp.Compare(a.cost(), b.cost()), bytes.Compare(hashA[:], hashB[:]))
}

// checkAlternation checks that the bugs of one library alternate between the halves.
func checkAlternation(t *testing.T, byCost []Bug) {
	t.Helper()
	for i, b := range byCost {
		if i > 0 && (b.Set == "reported") == (byCost[i-1].Set == "reported") {
			t.Errorf("%s is in the same half as the bug before it", b.Name)
		}
	}
}

var releaseOrFix = regexp.MustCompile(`^(in v\d+\.\d+\.\d+|fixed in [0-9a-f]{7})$`)

func TestRealTable(t *testing.T) {
	bugs := slices.DeleteFunc(bugsOf(t, "real"), func(b Bug) bool { return b.Set == "spare" })
	slices.SortFunc(bugs, byCost)
	sizes := map[string]int{}
	for _, b := range bugs {
		sizes[b.Set]++
		if !releaseOrFix.MatchString(b.Source) {
			t.Errorf("%s has the source %q, want a release or a fix", b.Name, b.Source)
		}
		if !b.costsOver(1) {
			t.Errorf("%s costs a random search at most a CPU second", b.Name)
		}
		if b.Random.Finds+b.Swarm.Finds == 0 && !b.hasWitness() {
			t.Errorf("%s has neither a find nor a witness", b.Name)
		}
		for _, pattern := range []string{b.Failure, b.Evidence} {
			if _, err := regexp.Compile(pattern); err != nil {
				t.Errorf("%s: %v", b.Name, err)
			}
		}
	}
	libraries := 0
	for _, some := range ordered.Groups(bugs, func(b Bug) string { return b.Library.Module }) {
		libraries++
		checkAlternation(t, some)
		if 3*len(some) > len(bugs) {
			t.Errorf("%s has %d of %d bugs, want at most a third", some[0].Library.Module, len(some), len(bugs))
		}
	}
	if len(sizes) != 2 || sizes["tuning"] < 12 || sizes["reported"] < 12 || libraries < 6 {
		t.Errorf("bugs by set: %v, of %d libraries; want at least 12 in each half, of 6 libraries", sizes, libraries)
	}
}

func TestSuspicionsTable(t *testing.T) {
	isInOtherFigure := map[string]bool{}
	for _, b := range slices.Concat(bugsOf(t, "real"), bugsOf(t, "deep"), bugsOf(t, "liars")) {
		isInOtherFigure[b.Name] = true
	}
	bugs := slices.DeleteFunc(bugsOf(t, "suspicions"), func(b Bug) bool { return b.Set == "spare" })
	sizes := map[string]int{}
	for _, b := range bugs {
		sizes[b.Set]++
		if b.Random.CPU < 120 || b.Random.Finds > 0 {
			t.Errorf("%s has the screening %+v, want two CPU minutes without a find", b.Name, b.Random)
		}
		if !releaseOrFix.MatchString(b.Source) || !b.HasRule || !b.hasWitness() {
			t.Errorf("%s lacks a release or a fix, a rule or a witness", b.Name)
		}
		if b.Set == "reported" && isInOtherFigure[b.Name] {
			t.Errorf("%s is reported, but the search may have been tuned on it", b.Name)
		}
		if _, err := os.Stat(filepath.Join("suspicions", b.Name, "report.txt")); err != nil {
			t.Error(err)
		}
	}
	libraries := len(ordered.Groups(bugs, func(b Bug) string { return b.Library.Module }))
	if len(sizes) != 2 || sizes["tuning"] < 8 || sizes["reported"] < 8 || libraries < 5 {
		t.Errorf("bugs by set: %v, of %d libraries; want at least 8 in each half, of 5 libraries", sizes, libraries)
	}
}

// The eight cheapest deep bugs of a library alternate between the halves. Figure 8 is of the tuning half.
func TestDeepTable(t *testing.T) {
	sizes := map[string]int{}
	for _, bugs := range ordered.Groups(bugsOf(t, "deep"), libraryOf) {
		var measured []Bug
		for _, b := range slices.SortedFunc(slices.Values(bugs), byCost) {
			sizes[b.Set]++
			allowed := []string{"spare"}
			switch {
			case !b.costsOver(3):
				allowed = append(allowed, "shallow")
			case len(measured) < 8:
				allowed = []string{"figure8", "tuning", "reported"}
				measured = append(measured, b)
				if !b.hasWitness() {
					t.Errorf("%s has no witness", b.Name)
				}
			}
			if !slices.Contains(allowed, b.Set) {
				t.Errorf("%s must not be in the set %s", b.Name, b.Set)
			}
		}
		checkAlternation(t, measured)
	}
	if sizes["figure8"] != 1 || sizes["tuning"] != 8 || sizes["reported"] != 9 || sizes["shallow"] != 8 {
		t.Errorf("bugs by set: %v, want 9 in each half and 8 shallow", sizes)
	}
}

func TestWrongTables(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, Dir)
	if err := cmp.Or(os.MkdirAll(dir, 0o777), os.WriteFile(filepath.Join(dir, "libraries.tsv"), []byte("mux\n"), 0o666)); err != nil {
		t.Fatal(err)
	}
	for row, want := range map[string]string{
		"other\tlost":             "no library other",
		"mux\tlost":               "nothing identifies lost",
		"mux\tlost\ttuning\tmuch": "wrong.tsv:1:1: column 4",
	} {
		if err := os.WriteFile(filepath.Join(dir, "wrong.tsv"), []byte(row), 0o666); err != nil {
			t.Fatal(err)
		}
		if _, err := Bugs(root, "wrong"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", row, err, want)
		}
	}
}

var witnesses = flag.String("witnesses", "", "replay the witnesses with the ijongo command at the absolute `PATH`")

func TestWitnesses(t *testing.T) {
	if *witnesses == "" {
		t.Skip("builds the libraries (add -witnesses PATH)")
	}
	// The figure suspicions comes first, because it has a rule for a bug that real identifies by a pattern.
	all := slices.Concat(bugsOf(t, "suspicions"), bugsOf(t, "real"), bugsOf(t, "deep"))
	seen := map[string]bool{}
	all = slices.DeleteFunc(all, func(b Bug) bool { // the tests of the tables say which bugs need a witness
		isRepeated := seen[b.Name]
		seen[b.Name] = true
		return isRepeated || !b.hasWitness()
	})
	for _, bugs := range ordered.Groups(all, libraryOf) {
		t.Run(libraryOf(bugs[0]), func(t *testing.T) {
			harness := plant(t, bugs[0].Library)
			for _, b := range bugs {
				text, err := os.ReadFile(b.witness())
				if err := cmp.Or(err, os.WriteFile(filepath.Join(harness, "witness.scenario"), text, 0o666)); err != nil {
					t.Fatal(err)
				}
				if code, out := replay(t, harness, b.Name); code != 1 {
					t.Errorf("%s: exit code %d with the bug, want 1:\n%s", b.Name, code, out)
				}
				if !b.HasRule {
					continue
				}
				// The correct library may not send the message on which a step acts.
				code, out := replay(t, harness, "none")
				hasIdleStep := code == 2 && bytes.Contains(out, []byte("no run of 2 fails"))
				if code != 0 && !hasIdleStep {
					t.Errorf("%s: exit code %d without the bug, want 0:\n%s", b.Name, code, out)
				}
			}
		})
	}
}

func replay(t *testing.T, harness, bug string) (exitCode int, out []byte) {
	cmd := exec.CommandContext(t.Context(), *witnesses, "replay", "-seeds", "1", "witness.scenario")
	cmd.Dir = harness
	cmd.Env = append(cmd.Environ(), Variable+"="+bug)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), out
}
