package violated

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"golang.org/x/tools/go/packages"
)

func TestNames(t *testing.T) {
	list, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax}, "./testdata")
	if err != nil || packages.PrintErrors(list) > 0 {
		t.Fatal(err)
	}
	want := map[string][]string{
		"FuzzDirect":  {".* is up", "copy .* is kept", "no_loss"},
		"FuzzWrapper": {"no_loss"},
		"FuzzValue":   {"", "in a table"},
		"FuzzLate":    {"added by a client"},
	}
	if got, _ := Find(list); !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestHistoryChecks(t *testing.T) {
	name := regexp.MustCompile(`(?:violated\(|check = )"(.*?)"`)
	var want []string
	for _, file := range []string{"history.go", "watch.go"} {
		text, err := os.ReadFile("../../../runtime/history/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range name.FindAllSubmatch(text, -1) {
			want = append(want, string(match[1]))
		}
	}
	slices.Sort(want)
	if got := slices.Sorted(slices.Values(historyChecks)); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
