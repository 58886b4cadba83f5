package cover

import "github.com/ijongo/ijongo/runtime/tool/wire"

// AddReading adds a reading to the matching reading of the profile, or else appends it. The results are those
// of [wire.Reading.Add].
func (p *Profile) AddReading(r wire.Reading) (newValue, newRecord bool) {
	for k := range p.Readings {
		if known := &p.Readings[k]; known.Matches(&r) {
			return known.Add(&r)
		}
	}
	p.Readings = append(p.Readings, r)
	return len(r.Values) > 0, r.Rank > 0
}
