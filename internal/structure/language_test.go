package structure

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// TestLibrariesKeepOldGo follows the imports of library harnesses and instrumented code. An old
// toolchain would leave out a file that asks for a newer Go, and lacks the newer packages.
func TestLibrariesKeepOldGo(t *testing.T) {
	newer := []string{"cmp", "iter", "log/slog", "maps", "math/rand/v2", "net/netip", "slices", "unique", "weak"}
	dirs := []string{"runtime", "runtime/tool/worker", "runtime/tool/mutate/custom", "runtime/history", "runtime/sim"}
	for i := 0; i < len(dirs); i++ { // the list grows
		for name, file := range readSources(t) {
			if path.Dir(name) != dirs[i] {
				continue
			}
			if file.GoVersion != "" {
				t.Errorf("%s needs %s, but library harnesses import it with Go 1.17", name, file.GoVersion)
			}
			for _, spec := range file.Imports {
				imported, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "github.com/ijongo/ijongo/")
				if ours && !slices.Contains(dirs, imported) {
					dirs = append(dirs, imported)
				} else if slices.Contains(newer, imported) {
					t.Errorf("%s imports %s, which Go 1.17 lacks", name, imported)
				}
			}
		}
	}
}
