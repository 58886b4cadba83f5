//go:build go1.27

package calls

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/constants"
)

type shelf struct{}

type shelfConfig struct {
	Name, Owner       string
	Data              []byte
	Subjects          []string
	BlockSize, Batch  int
	Workers, Replicas int
	Timeout           time.Duration
}

func (shelf) Create(config shelfConfig) error { return nil }

// rareOfShelf returns the rare values of the fields of a shelfConfig, for a server with some constants.
func rareOfShelf(t *testing.T, names []string, limits ...constants.Limit) map[string][]string {
	before := constants.Found
	defer func() { constants.Found = before }()
	constants.Found.Names, constants.Found.Limits = names, limits
	f := newFixture(t, Client{Connect: func(string) (shelf, error) { return shelf{}, nil }, Values: map[string][]string{"Owner": {"n0"}}})
	m, rare := f.op("Create"), map[string][]string{}
	for i, a := range m.args {
		rare[nameAfterDot(a.Name)] = f.rareValues(m, i)
	}
	return rare
}

func TestRareValuesSuitTheirArguments(t *testing.T) {
	rare := rareOfShelf(t, []string{"meta", "n0", "tmp"},
		constants.Limit{Label: "maxfilesize", Value: 4 << 20, Bytes: true},
		constants.Limit{Label: "maxblocksize", Value: 1024, Bytes: true},
		constants.Limit{Label: "maxpayload", Value: 1 << 20, Bytes: true},
		constants.Limit{Label: "maxnamelen", Value: 255, Bytes: true},
		constants.Limit{Label: "maxrows", Value: 1 << 20},
		constants.Limit{Label: "maxconns", Value: 64},
		constants.Limit{Label: "maxbatch", Value: 65},
	)
	for field, want := range map[string]string{
		"Name":      "meta tmp x*255 x*256 x*254 x*1024 x*1025 x*1023",
		"Subjects":  "meta tmp x*255 x*256 x*254 x*1024 x*1025 x*1023",
		"Data":      "x*1048576 x*1048577 x*1048575 x*1024 x*1025 x*1023 x*255 x*256 x*254",
		"BlockSize": "1025 1023 1048576 1048577 1048575 255 256 254",
		"Batch":     "65 66 64 63",
		"Workers":   "64 65 63 66",
		"Owner":     "",
		"Replicas":  "",
		"Timeout":   "",
	} {
		if values, ok := rare[field]; !ok || strings.Join(values, " ") != want {
			t.Errorf("%s: got %q, want %q", field, values, want)
		}
	}
}

func TestRareValuesAreFew(t *testing.T) {
	var names []string
	var limits []constants.Limit
	for i := range 40 {
		names, limits = append(names, fmt.Sprint("dir", i)), append(limits, constants.Limit{Value: 100 + 10*i, Bytes: i%2 == 0})
	}
	rare := rareOfShelf(t, names, limits...)
	for _, field := range []string{"Name", "Data", "BlockSize", "Batch"} {
		if len(rare[field]) != constants.MostRare {
			t.Errorf("%s has the rare values %q", field, rare[field])
		}
	}
}
