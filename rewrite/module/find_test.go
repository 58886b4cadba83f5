package module

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

func TestOnlyANewerLanguageIsRefused(t *testing.T) {
	gomod := filepath.Join(t.TempDir(), "go.mod")
	language := strings.TrimPrefix(goenv.Release(runtime.Version()), "go")
	for line, refused := range map[string]bool{language + ".999": false, "1.999": true} {
		if err := os.WriteFile(gomod, []byte("module m\ngo "+line+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
		if err := checkGoVersion(gomod); (err != nil) != refused {
			t.Errorf("go %s: %v", line, err)
		}
	}
}
