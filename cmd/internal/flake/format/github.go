package format

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/base/quote"
)

var (
	escapeData     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	escapeProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// GitHub writes a workflow command for each flake, which GitHub Actions shows at its line in a
// pull request: an error, or a notice for a note. Root is the directory of the repository.
func GitHub(w io.Writer, list []*flake.Flake, root string, again func(*flake.Flake) string) error {
	for _, f := range sorted(list) {
		level, place := "error", ""
		if f.Note != "" {
			level = "notice"
		}
		file, line := f.Place()
		if rel, err := filepath.Rel(root, file); err == nil && file != "" && filepath.IsLocal(rel) {
			place = fmt.Sprintf("file=%s,line=%d,", escapeProperty.Replace(filepath.ToSlash(rel)), line)
		}
		title := escapeProperty.Replace(label(f) + " " + f.Name())
		text := escapeData.Replace(f.Failure.String() + "\n" + strings.Join(explanation(f, again), "\n"))
		if _, err := io.WriteString(w, quote.Terminal(fmt.Sprintf("::%s %stitle=%s::%s\n", level, place, title, text))); err != nil {
			return err
		}
	}
	return nil
}
