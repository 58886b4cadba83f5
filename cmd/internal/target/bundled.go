package target

import (
	"fmt"
	"reflect"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
)

// A setting is a field of a campaign that is compiled in.
type setting struct {
	flag  string
	field any  // points to it
	code  bool // it changes the code under test, not only its instrumentation
}

func settingsOf(i *folder.Info) []setting {
	return []setting{
		{"-with", &i.With, true},
		{"-tags", &i.Tags, true},
		{"-race", &i.Race, true},
		{"-annotations", &i.Annotations, false},
		{"-instrument", &i.Instrument, false},
		{"-skip", &i.Skip, false},
		{"-dict", &i.Dictionary, false},
		{"-changed", &i.Changed, false},
		{"-aim", &i.Aims, false},
	}
}

func (s setting) value() reflect.Value { return reflect.ValueOf(s.field).Elem() }

// builtSettings returns those with which the bundle of t was built.
func (t *Target) builtSettings() []setting {
	return settingsOf(new(t.bundled.Fuzz.Built.Moved(t.bundled.Dir)))
}

func (s setting) String() string {
	switch {
	case s.isUnset():
		return "without " + s.flag
	case s.value().Kind() == reflect.Bool:
		return "with " + s.flag
	}
	return fmt.Sprint("with ", s.flag, " ", s.value())
}

func (s setting) isUnset() bool {
	v := s.value()
	return v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0
}

// adoptSettings gives a new campaign those settings of the bundle that no flag has set.
func (t *Target) adoptSettings() {
	if t.bundled == nil {
		return
	}
	built := t.builtSettings()
	for i, want := range settingsOf(&t.Info) {
		if want.isUnset() {
			want.value().Set(built[i].value())
		}
	}
}

// bundledBinary returns the bundle's binary, if that is the one that would be built for t.
func (t *Target) bundledBinary() (*build.Binary, error) {
	built := t.builtSettings()
	for i, want := range settingsOf(&t.Info) {
		switch have := built[i]; {
		case want.isUnset() && (have.isUnset() || !want.code && t.Scenario != nil): // a scenario asks for all that it needs
		case !reflect.DeepEqual(want.field, have.field):
			return nil, fmt.Errorf("%s needs a build %s, but the bundle was made %s (make another bundle, or use a checkout)", t.Name, want, have)
		}
	}
	return t.bundled.Binary()
}
