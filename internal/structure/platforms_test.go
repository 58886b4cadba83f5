package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestPlatforms_Slow type-checks the workspace for the other platforms that it builds on. Compiling it
// would take minutes for each, nearly all of them for dependencies.
func TestPlatforms_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, platform := range []string{"darwin/arm64", "linux/arm64"} {
		goos, goarch, _ := strings.Cut(platform, "/")
		loaded, err := packages.Load(&packages.Config{
			Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedTypes | packages.NeedSyntax,
			Dir:  "../..",
			Env:  append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0"),
			ParseFile: func(fset *token.FileSet, name string, src []byte) (*ast.File, error) {
				return parser.ParseFile(fset, name, src, parser.SkipObjectResolution)
			},
		}, "work")
		if err != nil || len(loaded) == 0 {
			t.Fatalf("%s: %d packages (error: %v)", platform, len(loaded), err)
		}
		for p := range packages.Postorder(loaded) {
			for _, err := range p.Errors {
				t.Errorf("%s: %v", platform, err)
			}
		}
	}
}
