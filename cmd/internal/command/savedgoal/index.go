package savedgoal

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// IndexName is the file that lists the scenarios in the directory of a goal.
const IndexName = "goal.json"

const (
	format       = 1
	maxIndexSize = 16 << 20
)

// Dir returns where a package keeps the scenarios of a goal.
func Dir(pkgDir, target, goal string) string {
	return filepath.Join(pkgDir, "testdata", "goals", target, goal)
}

// In returns the indexes of a package's goals, and the scenarios that belong to them. It includes an index that is
// missing or damaged, so that [Check] reports that.
func In(pkgDir string) (indexes, scenarios []string) {
	dirs, _ := filepath.Glob(Dir(quote.Glob(pkgDir), "Fuzz*", "*")) // the patterns are right
	for _, dir := range dirs {
		path := filepath.Join(dir, IndexName)
		files, _ := filepath.Glob(filepath.Join(quote.Glob(dir), "*"+judge.ScenarioExt))
		x, err := readIndex(path)
		if _, missing := os.Stat(path); missing == nil || len(files) > 0 {
			indexes = append(indexes, path)
		}
		for _, file := range files {
			if err != nil || slices.ContainsFunc(x.Scenarios, func(e entry) bool { return e.File == filepath.Base(file) }) {
				scenarios = append(scenarios, file)
			}
		}
	}
	return indexes, scenarios
}

// An index lists the scenarios of a goal.
type index struct {
	Format    int
	Goal      string
	Scenarios []entry
}

type entry struct {
	File string   // beside the index
	Bins []string // that it hits, and no earlier entry does
}

func readIndex(path string) (*index, error) {
	const remedy = "restore the file, or delete its directory and run ijongo cmin -goal"
	text, err := textfile.Read(path, maxIndexSize)
	if err != nil {
		return nil, fmt.Errorf("%w (%s)", err, remedy)
	}
	x, text := new(index), textfile.Decode(text)
	err = json.Unmarshal(text, x)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		before := text[:max(0, syntax.Offset-1)]
		return nil, fmt.Errorf("%s:%d:%d: %w (%s)", path, 1+bytes.Count(before, []byte("\n")), len(before)-bytes.LastIndexByte(before, '\n'), err, remedy)
	}
	if x.Format > format {
		return nil, fmt.Errorf("%s:1:1: format %d, and this ijongo reads format %d (install a newer one)", path, x.Format, format)
	}
	if err == nil {
		err = x.check()
	}
	if err != nil {
		return nil, fmt.Errorf("%s:1:1: %w (%s)", path, err, remedy)
	}
	return x, nil
}

func (x *index) check() error {
	if x.Format != format || x.Goal == "" || len(x.Scenarios) == 0 {
		return errors.New("it lacks Format, Goal or Scenarios")
	}
	for _, e := range x.Scenarios {
		if e.File != filepath.Base(e.File) || filepath.Ext(e.File) != judge.ScenarioExt || len(e.Bins) == 0 {
			return fmt.Errorf("%q is no scenario in the same directory, or has no Bins", e.File)
		}
	}
	return nil
}

// lastStage names the last bin of a suspicion, which stays the last if the user adds a stage before it.
const lastStage = "last stage"

// binName names the bin at an index as the step of a scenario does. A stage has no wording in its name.
func binName(item *probe.Item, bin int) string {
	name := item.Bins[bin].Name
	if item.IsSuspicion() {
		all := item.Stages()
		if i := slices.IndexFunc(all, func(s probe.StageBins) bool { return s.Passed == bin }); i == len(all)-1 {
			name = lastStage
		} else if i >= 0 {
			name = fmt.Sprint("stage ", i+1)
		}
	}
	return item.Title() + " = " + name
}

// stageNames returns the names of the bins that count the passages of a suspicion's stages.
func stageNames(item *probe.Item) (names []string) {
	for _, stage := range item.Stages() {
		names = append(names, binName(item, stage.Passed))
	}
	return names
}

// A binList has the name of each bin of a program, by its number.
type binList []string

func binsOf(d *wire.Description) (all binList) {
	for i := range d.Items {
		for k := range d.Items[i].Bins {
			all = append(all, binName(&d.Items[i], k))
		}
	}
	return all
}

// labelsOf returns what people call each bin, by its name.
func labelsOf(d *wire.Description) map[string]string {
	labels := map[string]string{}
	for _, item := range cover.Items(d.Items) {
		for k, bin := range item.Bins {
			labels[binName((*probe.Item)(item), k)] = item.FullLabel(&bin)
		}
	}
	return labels
}

// hitBy returns the bins that a run has hit. A run that has failed or was refused has none, and nor has a run of nodes
// whose checks were excused or undecided.
func (all binList) hitBy(o wire.Outcome) map[string]bool {
	hit := map[string]bool{}
	isUnjudged := o.Played != nil && !engines.OfRun(o).Scenarios().IsJudged(o)
	if o.Ending == wire.OK && o.Touched != nil && !isUnjudged {
		for _, bin := range o.Touched.Bins {
			hit[all[bin]] = true
		}
	}
	return hit
}
