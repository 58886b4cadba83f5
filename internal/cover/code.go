package cover

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Code says which code a campaign has run. The manifest of its profile does not: most fixes leave
// the annotations and the edges as they are.
type Code struct {
	Sum   string    // a hash of the source; "" if it is not known
	Began time.Time // when the latest campaign in the directory did

	// Tool is the version of ijongo, or "" if it is not known. Sum covers its runtime too.
	Tool string `json:",omitempty"`

	// Fingerprint says which parts of a cluster's source a later edit has changed. It is nil for other targets.
	Fingerprint *fingerprint.Program `json:",omitempty"`
}

// Differs reports whether both codes are known, and are not the same.
func (c Code) Differs(other Code) bool { return c.Sum != "" && other.Sum != "" && c.Sum != other.Sum }

// codeFormat is the Format of a Code.
const codeFormat = "ijongo code 2"

// A codeFile is a Code as it is written.
type codeFile struct {
	Format string
	Code
}

// WriteCode records the code of the campaign that keeps its profile in home.
func WriteCode(home string, c Code) error {
	text, err := encode(codeFile{codeFormat, c})
	if err != nil {
		return err
	}
	path := filepath.Join(home, fingerprint.File)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return wholefile.Write(path, text, 0o644)
}

// ReadCode returns the code of the campaign that began last among those in some [Homes]. It is zero
// if none has recorded its code.
func ReadCode(homes ...string) (latest Code, _ error) {
	for _, home := range homes {
		path := filepath.Join(home, fingerprint.File)
		text, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return Code{}, err
		}
		var f codeFile
		if err := decode(path, migrate.Code(text), codeFormat, &f.Format, &f); err != nil {
			return Code{}, err
		}
		if f.Began.After(latest.Began) {
			latest = f.Code
		}
	}
	return latest, nil
}

// ForgetViolations is for a profile of code that has changed since. It removes the hits of never
// bins, and returns the items that had some. A property that has been violated loses its other hits
// too, so that only runs of the new code can cover it.
func (p *Profile) ForgetViolations() (violated []*Item) {
	for _, i := range p.Items {
		if i.Violated() == nil {
			continue
		}
		violated = append(violated, i)
		whole := i.broken()
		for k := range i.Bins {
			if b := &i.Bins[k]; whole || b.Kind == probe.Never {
				b.Hits, b.First, b.When = 0, "", 0
			}
		}
	}
	return violated
}

// readHomes merges the profiles of the campaigns that share a directory. Violations count only
// in the code that was searched last.
func readHomes(homes []string) (*Profile, error) {
	latest, err := ReadCode(homes...)
	if err != nil {
		return nil, err
	}
	var paths []string
	outdated := make(map[string]bool)
	for _, home := range homes {
		code, err := ReadCode(home)
		if err != nil {
			return nil, err
		}
		path := ProfileIn(home)
		paths, outdated[path] = append(paths, path), code.Differs(latest)
	}
	p, _, err := readAll(paths, outdated)
	return p, err
}
