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
	field func(*folder.Info) any
	code  bool // it changes the code under test, not only its instrumentation
}

var settings = []setting{
	{"-with", func(i *folder.Info) any { return &i.With }, true},
	{"-tags", func(i *folder.Info) any { return &i.Tags }, true},
	{"-race", func(i *folder.Info) any { return &i.Race }, true},
	{"-annotations", func(i *folder.Info) any { return &i.Annotations }, false},
	{"-instrument", func(i *folder.Info) any { return &i.Instrument }, false},
	{"-skip", func(i *folder.Info) any { return &i.Skip }, false},
	{"-dict", func(i *folder.Info) any { return &i.Dictionary }, false},
	{"-changed", func(i *folder.Info) any { return &i.Changed }, false},
	{"-aim", func(i *folder.Info) any { return &i.Aims }, false},
}

// of returns the value of the setting that a bundled target wants, and the one that it was built with.
func (s setting) of(t *Target) (want, have reflect.Value) {
	built := t.bundled.Fuzz.Built.Moved(t.bundled.Dir)
	return reflect.ValueOf(s.field(&t.Info)).Elem(), reflect.ValueOf(s.field(&built)).Elem()
}

func (s setting) describe(v reflect.Value) string {
	switch {
	case unset(v):
		return "without " + s.flag
	case v.Kind() == reflect.Bool:
		return "with " + s.flag
	}
	return fmt.Sprint("with ", s.flag, " ", v)
}

func unset(v reflect.Value) bool { return v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0 }

// adoptSettings gives a new campaign those settings of the bundle that no flag has set.
func (t *Target) adoptSettings() {
	if t.bundled == nil {
		return
	}
	for _, s := range settings {
		if want, have := s.of(t); unset(want) {
			want.Set(have)
		}
	}
}

// bundledBinary returns the bundle's binary, if that is the one that would be built for t.
func (t *Target) bundledBinary() (*build.Binary, error) {
	for _, s := range settings {
		switch want, have := s.of(t); {
		case unset(want) && (unset(have) || !s.code && t.Scenario != nil): // a scenario asks for all that it needs
		case !reflect.DeepEqual(want.Interface(), have.Interface()):
			return nil, fmt.Errorf("%s needs a build %s, but the bundle was made %s (make another bundle, or use a checkout)", t.Name, s.describe(want), s.describe(have))
		}
	}
	return t.bundled.Binary()
}
