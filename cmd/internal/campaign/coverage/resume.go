package coverage

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The past is what earlier campaigns covered.
type past struct {
	runs  uint64
	time  time.Duration
	bins  []uint64 // hits of each
	edges []uint64 // runs that took each
	stale []bool   // whether the first input of each bin ran with other code

	totals  []cover.CrossTotal           // of the automatic crosses, as far as they still count
	crosses map[crossPlace]wire.CrossBin // bins of other code that no worker has reported again
}

// resume reads what earlier campaigns in the directory covered. If the program has
// changed since, it keeps the items and bins that still exist, without their violations.
func (v *Coverage) resume(code cover.Code, logf func(string, ...any)) error {
	old, err := cover.Read(cover.ProfileIn(v.folder.Home()))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%w (restore it, or delete it to begin with no coverage)", err)
	}
	same := old.Manifest == v.profile.Manifest
	if !same {
		logf("the code has changed: the corpus runs again, and unchanged code keeps its coverage")
		v.markStale()
	}
	before, err := cover.ReadCode(v.folder.Home())
	if err != nil {
		return fmt.Errorf("%w (delete it; the search writes a new one)", err)
	}
	changed := before.Differs(code) || !same && (before.Sum == "" || code.Sum == "")
	// A new runtime changes the sum by itself. So after an upgrade the manifest decides whether the code is the same.
	isUpgrade := before.Tool != code.Tool
	otherCode := changed && !isUpgrade || !same || v.folder.OtherSettings
	if before.Fingerprint != nil && code.Fingerprint != nil {
		v.followEdit(old, before.Fingerprint, code.Fingerprint, logf)
	} else if otherCode {
		restartSweep(old, "the code or the settings have changed", logf)
	}
	v.resumeCrosses(old.Crosses, otherCode)
	if changed {
		for _, i := range old.ForgetViolations() {
			logf("earlier code has violated %s %s; the coverage counts that only if it happens again", i.Kind, i.Title())
		}
	}
	sum, notes := cover.Merge(cover.Side{Name: "this program", Profile: v.profile}, cover.Side{Name: "the coverage of earlier searches", Profile: old})
	for _, note := range notes {
		logf("%s", note)
	}
	v.past.runs, v.past.time = sum.Runs, sum.Time
	v.profile.Readings = sum.Readings[:len(v.profile.Readings)] // the others are of annotations that are gone
	k := 0
	for n, i := range v.profile.Items {
		i.Forgotten = sum.Items[n].Forgotten
		for j := range i.Bins {
			b := sum.Items[n].Bins[j]
			v.past.bins[k], i.Bins[j].First, i.Bins[j].When = b.Hits, b.First, b.When
			k++
		}
	}
	for k := range v.past.edges {
		v.past.edges[k] = sum.Edges[k].Hits
	}
	if !same {
		return nil
	}
	return v.resumeInputs()
}

// markStale notes that all first inputs ran with other code.
func (v *Coverage) markStale() { v.past.stale = slices.Repeat([]bool{true}, len(v.bins)) }

func (v *Coverage) resumeInputs() error {
	manifest, inputs, err := cover.ReadInputs(cover.InputsIn(v.folder.Home()), len(v.bins))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if manifest != "" && manifest != v.profile.Manifest { // a campaign of another program was killed before it wrote both files
		v.markStale()
		return nil
	}
	if err != nil {
		return fmt.Errorf("%w (delete it; the search writes a new one)", err)
	}
	for _, in := range inputs {
		v.inputs[in.Name] = in.Bins
	}
	return nil
}
