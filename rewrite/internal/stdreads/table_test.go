package stdreads

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
)

// TestLoad analyzes the Go that runs the test, and then takes the table from the cache.
func TestLoad(t *testing.T) {
	settings := golist.Settings{"GOCACHE": t.TempDir()}
	table, err := Load(settings, func(args ...string) ([]byte, error) { return goenv.Env{}.Go(t.Context(), "", args...) })
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{
		"hash/maphash.MakeSeed", "crypto/rsa.GenerateKey", "crypto/mlkem.GenerateKey768", "mime/multipart.NewWriter",
		"crypto/ecdsa.GenerateKey", "crypto/ecdsa.Sign", "crypto/ecdsa.SignASN1", "crypto/ecdsa.PrivateKey.Sign",
	} {
		if table[name] != (Read{Random: true}) {
			t.Errorf("%s: %+v, want that it surely reads randomness", name, table[name])
		}
	}
	if r, ok := table["net/http/cookiejar.Jar.Cookies"]; !ok || r != (Read{}) {
		t.Errorf("Jar.Cookies: %+v (found: %t), want that it surely reads the clock", r, ok)
	}
	for _, name := range []string{"fmt.Sprintf", "log.Printf", "os.ReadFile", "encoding/json.Marshal", "crypto/ed25519.Sign", "net..Read"} {
		if r, ok := table[name]; ok {
			t.Errorf("%s: %+v, want no read", name, r)
		}
	}
	again, err := Load(settings, func(...string) ([]byte, error) { return nil, errors.New("the go command has run again") })
	if err != nil || !maps.Equal(again, table) {
		t.Errorf("from the cache: %d of %d functions (error: %v)", len(again), len(table), err)
	}
}

// TestLaterRelease analyzes a package that no release has, with syntax that no parser knows.
func TestLaterRelease(t *testing.T) {
	const source = `package ticket

import dice "crypto/rand"

func nanotime() int64

func New() []byte { return fill(make([]byte, 8)) }

func fill(b []byte) []byte { dice.Reader.Read(b); return b }

func (b *Book[T]) Stamp() int64 { return nanotime() }

func Age(b *Book[int]) int64 { return b.Stamp() }

func Log() error { nanotime(); return nil }

func Later[T any]() int { return enum{a, b} ?? 1 }
`
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "ticket.go"), []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}
	got := analyze([]listed{{"ticket", dir, []string{"ticket.go"}}})
	want := Table{"ticket.New": {Random: true}, "ticket.Book.Stamp": {}, "ticket..Stamp": {}, "ticket.Age": {Guess: true}}
	if !maps.Equal(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
	if texts := got.RandomIn("ticket"); !slices.Equal(texts, []string{".New"}) {
		t.Errorf("RandomIn: %q", texts)
	}
}
