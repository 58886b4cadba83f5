package cover

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// InputsName is the path, in the directory of a campaign, of the list of what each
// input covers.
const InputsName = "coverage/inputs.json"

// InputsDir is the path, in the directory of a campaign, of the directory with the first
// input of each bin. The name of the file is First of the bin.
const InputsDir = "coverage/inputs"

// InputsIn returns the path of the list of inputs in the directory of a campaign.
func InputsIn(dir string) string { return migrate.CoveragePath(filepath.Join(dir, InputsName)) }

// An Input says what one input covers.
type Input struct {
	Name string // of the file
	Bins []int  // that it hits, in rising order; numbers begin with 0 for the first bin of the first item of the profile
}

// inputsFormat is the Format of a list of inputs.
const inputsFormat = "ijongo inputs 1"

// An inputsFile is a list of inputs as it is written.
type inputsFile struct {
	Format   string
	Manifest string // of the program
	Inputs   []Input
}

// WriteInputs replaces path by a list of inputs of the program with that manifest.
func WriteInputs(path, manifest string, inputs []Input) error {
	text, err := encode(inputsFile{inputsFormat, manifest, inputs})
	if err != nil {
		return err
	}
	return wholefile.Write(path, text, 0o644)
}

// ReadInputs reads what WriteInputs has written, for a program with n bins.
// It returns the manifest even if the rest does not fit that program.
func ReadInputs(path string, n int) (manifest string, inputs []Input, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return "", nil, err
	}
	if text, err = migrate.Inputs(path, text, n); err != nil {
		return "", nil, err
	}
	var f inputsFile
	if err := decode(path, text, inputsFormat, &f.Format, &f); err != nil {
		return f.Manifest, nil, err
	}
	for _, in := range f.Inputs {
		last := -1
		for _, bin := range in.Bins {
			if bin <= last || bin >= n {
				return f.Manifest, nil, fmt.Errorf("%s: input %s: there is no bin %d after %d and under %d", path, in.Name, bin, last, n)
			}
			last = bin
		}
	}
	return f.Manifest, f.Inputs, nil
}

// WantedOf returns the inputs with only the wanted bins of the profile.
func (p *Profile) WantedOf(inputs []Input) []Input {
	wanted := make([]bool, 0, p.Bins())
	for _, i := range p.Items {
		for k := range i.Bins {
			wanted = append(wanted, i.Bins[k].Kind == probe.Wanted)
		}
	}
	list := make([]Input, len(inputs))
	for k, in := range inputs {
		list[k].Name = in.Name
		for _, b := range in.Bins {
			if wanted[b] {
				list[k].Bins = append(list[k].Bins, b)
			}
		}
	}
	return list
}
