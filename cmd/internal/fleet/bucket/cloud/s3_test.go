package cloud

import (
	"bytes"
	"errors"
	"io/fs"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/s3test"
)

// storedNames maps names to their form in S3. Existing stores depend on it.
var storedNames = map[string]string{
	"a b+c%d?e#f&é":  "a b+c%d?e#f&é",
	"a\tb\x1f":       "a__0x9__b__0x1f__",
	"a../b":          "a..__0x2f__b",
	"__0x4A__":       "__0x5f___0x4A__",
	"__0x-1__":       "__0x5f___0x-1__",
	"__0x41\n":       "__0x5f___0x41__0xa__",
	"__0x41_\n":      "__0x5f___0x41___0xa__",
	"__0x1__0x2__":   "__0x5f___0x1__0x5f___0x2__",
	"__0x7fffffff__": "__0x5f___0x7fffffff__",
	"__0x80000000__": "__0x80000000__",
	"__0xg__0x__":    "__0xg__0x__",
}

func TestStoredNames(t *testing.T) {
	for name, stored := range storedNames {
		mock := startMock(t)
		b := open(t, "s3://runs/"+url.PathEscape(name)+"?"+withEndpoint)
		_, err := b.Get(t.Context(), name, 4)
		err = errors.Join(err, b.Put(t.Context(), name, nil), b.Delete(t.Context(), name))
		if err != nil {
			t.Errorf("%q: %v", name, err)
		}
		for _, method := range []string{"GET", "PUT", "DELETE"} {
			mock.expect(t, 1, method, request{"url": "https://runs.store.test/" + stored + "/" + stored})
		}
	}
}

func TestListedNames(t *testing.T) {
	server := s3test.Start(t)
	server.Setenv(t)
	for name := range storedNames {
		b := open(t, server.URL(url.PathEscape(name)))
		if err := b.Put(t.Context(), "d/"+name, nil); err != nil {
			t.Fatal(err)
		}
		if got, err := b.List(t.Context(), "d"); err != nil || !slices.Equal(got, []string{name}) {
			t.Errorf("List = %q, %v; want %q", got, err, name)
		}
	}
}

func TestEndOfAListing(t *testing.T) {
	mock := startMock(t)
	b := open(t, testStore)
	if got, err := b.List(t.Context(), "needless-token"); err != nil || !slices.Equal(got, []string{"k"}) {
		t.Errorf("with a token on the last page, List = %q, %v", got, err)
	}
	mock.expect(t, 1, "GET", nil)
	if got, err := b.List(t.Context(), "missing-token"); err == nil {
		t.Errorf("without a token for the next page, List = %q", got)
	}
}

// A 404 from the source of the credentials says nothing of the object.
func TestFailedRefreshIsNoMissingObject(t *testing.T) {
	startMock(t, strings.Fields(noKeys+" AWS_WEB_IDENTITY_TOKEN_FILE=token AWS_ROLE_ARN=arn:aws:iam::1:role/vanishing")...)
	b := open(t, testStore)
	_, err := b.Get(t.Context(), "k", 4)
	for _, err := range []error{err, b.Delete(t.Context(), "k")} {
		if !errors.Is(err, bucket.ErrRefused) || !strings.Contains(err.Error(), "could not be refreshed") {
			t.Errorf("got %v, want a refusal that names the credentials", err)
		}
	}
}

func TestHeadersOfWrites(t *testing.T) {
	const binary = "application/octet-stream"
	testExchanges(t, exchange{put: request{"Content-Type": binary, "If-None-Match": ""}})

	mock := startMock(t)
	if err := open(t, testStore).Create(t.Context(), "k", nil); err != nil {
		t.Fatal(err)
	}
	mock.expect(t, 1, "PUT", request{"Content-Type": binary, "If-None-Match": "*"})
}

func TestEmptyAndLargeObjects(t *testing.T) {
	server := s3test.Start(t)
	server.Setenv(t)
	b := open(t, server.URL("p"))
	for _, want := range [][]byte{nil, bytes.Repeat([]byte("seventeen bytes.\n"), 1<<20)} {
		if err := b.Put(t.Context(), "k", want); err != nil {
			t.Fatal(err)
		}
		if err := b.Create(t.Context(), "k", []byte("other")); !errors.Is(err, fs.ErrExist) {
			t.Errorf("Create: %v, want %v", err, fs.ErrExist)
		}
		if got, err := b.Get(t.Context(), "k", int64(len(want))); err != nil || !bytes.Equal(got, want) {
			t.Errorf("Get = %d bytes, %v; want the %d bytes that were written", len(got), err, len(want))
		}
	}
}
