package scaffold

import (
	_ "embed"
	"os"
	"slices"
	"strings"
	"text/template"

	"github.com/ijongo/ijongo/internal/gobuild/packed"
)

//go:embed readme.md.tmpl
var readmeText string

var readmeTemplate = template.Must(template.New("readme").Parse(readmeText))

const readmeFile = "README.md"

// A File is a file of a new module that belongs in the user's repository.
type File struct{ Name, Purpose string }

// Files returns the files to commit.
func (m *Module) Files() []File {
	harness := "starts the machines, and says what clients do"
	if m.Library != nil {
		harness = "has the node, and says what is checked"
	}
	return slices.DeleteFunc([]File{
		{HarnessFile, harness},
		{SidecarFile, "has annotations that guide the search"},
		{"go.mod", "keeps the harness's dependencies out of the module under test"},
		{"go.sum", "has the checksums of the dependencies"},
		{"go.work", "keeps this module out of the workspace around it"},
		{packed.Archive, "has ijongo's runtime module, as it was when this harness was written"},
		{packed.Dir, "has that module's declarations, so that the go command and editors can load a fresh clone"},
		{packed.Imports, "keeps both in go.mod"},
		{readmeFile, "says what to do next"},
	}, func(f File) bool {
		_, err := os.Stat(m.path(f.Name))
		return err != nil
	})
}

// WriteReadme writes a page with the next commands and the files to commit.
func (m *Module) WriteReadme() error {
	var b strings.Builder
	if err := readmeTemplate.Execute(&b, map[string]any{"Module": m, "Packed": packed.In(m.Dir)}); err != nil {
		return err
	}
	return create(m.path(readmeFile), b.String())
}
