//go:build go1.27

package probe

import (
	"errors"
	"fmt"
)

// A point is its bins, after three for Panicked, Outside and NotSampled, which are
// -3, -2 and -1 in a sample: the bin of sample s is point[s+beforeBins].
type point []binRef

const beforeBins = 3

// forbidPanic makes a panic in the expression of the point fail the run. It is for a point on which a Never bin depends.
func (p point) forbidPanic() { p[beforeBins+Panicked] |= neverBin }

func (b *builder) point(s *PointSpec) error {
	if err := b.begin("point", &s.ItemSpec); err != nil {
		return err
	}
	if len(s.Bins) == 0 {
		return errors.New("it has no bins")
	}
	p := make(point, beforeBins, beforeBins+len(s.Bins))
	names := make(map[string]bool)
	for _, bin := range s.Bins {
		switch {
		case bin.Name == "" || names[bin.Name]:
			return fmt.Errorf("bin %q: names of bins are not empty, and differ", bin.Name)
		case bin.Kind != Wanted && bin.Kind != Never:
			return fmt.Errorf("bin %s: kind %q, want Wanted or Never", bin.Name, bin.Kind)
		}
		names[bin.Name] = true
		c, err := b.bin(Bin{Name: bin.Name, Kind: bin.Kind})
		if err != nil {
			return err
		}
		p = append(p, c)
	}
	var err error
	if p[beforeBins+Outside], err = b.bin(Bin{Name: "outside", Kind: Info}); err != nil {
		return err
	}
	if p[beforeBins+Panicked], err = b.bin(Bin{Name: "skipped", Kind: Info}); err != nil {
		return err
	}
	p[beforeBins+NotSampled] = noBin
	if HasNever(s.Bins) {
		p.forbidPanic()
	}
	b.group.points = append(b.group.points, p)
	return nil
}
