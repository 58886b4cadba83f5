package violated

import (
	"reflect"
	"testing"

	"golang.org/x/tools/go/packages"
)

func TestOutlines(t *testing.T) {
	list, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax}, "./testdata/outline")
	if err != nil || packages.PrintErrors(list) > 0 {
		t.Fatal(err)
	}
	want := map[string]Outline{
		"FuzzAttached": {Unattached: []string{"work"}},
		"FuzzDraft":    {Calls: []string{"Decide"}, EmptyOps: []string{`"idle"`, `"request"`}, Unattached: []string{"work"}},
	}
	if _, got := Find(list); !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
