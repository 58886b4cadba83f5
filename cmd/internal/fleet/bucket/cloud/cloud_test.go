package cloud

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/buckettest"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/s3test"
)

func open(t *testing.T, url string) bucket.Bucket {
	t.Helper()
	b, err := Open(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// All buckets behave alike, so that tests with one say something of the others.
func TestBuckets(t *testing.T) {
	server := s3test.Start(t)
	server.Setenv(t)
	for name, b := range map[string]bucket.Bucket{
		"s3": open(t, server.URL("a/b")), "s3 root": open(t, server.URL("")),
		"file": open(t, "file://"+t.TempDir()+"/new"), "memory": new(buckettest.Memory),
	} {
		t.Run(name, func(t *testing.T) { testBucket(t, b) })
	}
	if server.Pages.Load() == 0 {
		t.Error("no listing had a second page")
	}
}

func testBucket(t *testing.T, b bucket.Bucket) {
	ctx := t.Context()
	want := func(what string, got, want error) {
		t.Helper()
		if !errors.Is(got, want) {
			t.Errorf("%s: %v, want %v", what, got, want)
		}
	}
	for _, key := range []string{"d/1", "d/2/x", "d/2/y", "d/2/z", "d/3", "d/4/x", "d/5", "dd/6"} {
		want("Put", b.Put(ctx, key, []byte(key)), nil)
	}
	want("Delete", b.Delete(ctx, "d/5"), nil)
	want("Delete again", b.Delete(ctx, "d/5"), nil)
	for dir, names := range map[string][]string{"d": {"1", "2", "3", "4"}, "d/2": {"x", "y", "z"}, "none": nil} {
		if got, err := b.List(ctx, dir); err != nil || !slices.Equal(got, names) {
			t.Errorf("List(%s) = %q, %v; want %q", dir, got, err, names)
		}
	}
	if got, err := b.Get(ctx, "d/1", 3); err != nil || string(got) != "d/1" {
		t.Errorf("Get = %q, %v", got, err)
	}
	_, err := b.Get(ctx, "d/1", 2)
	want("Get beyond the limit", err, bucket.ErrTooLarge)
	_, err = b.Get(ctx, "d/5", 3)
	want("Get of a missing object", err, fs.ErrNotExist)

	var created atomic.Int32
	var all sync.WaitGroup
	for i := range 8 {
		all.Go(func() {
			if err := b.Create(ctx, "claim", fmt.Append(nil, i)); err == nil {
				created.Add(1)
			} else {
				want("Create", err, fs.ErrExist)
			}
		})
	}
	if all.Wait(); created.Load() != 1 {
		t.Errorf("%d of 8 have created the object", created.Load())
	}
}

func TestBadURLs(t *testing.T) {
	server := s3test.Start(t)
	server.Setenv(t)
	for url, want := range map[string]string{
		"/tmp/hunter2":                               "not a URL",
		"s3://me:hunter2%zz@b/p":                     "not a URL",
		"s3://me:hunter2@b/p":                        "user or password",
		"s3://b?endpoint=http://a:hunter2@127.0.0.1": "user or password",
		server.URL("p") + "&secret=hunter2":          `unknown query parameter "secret"`,
		server.URL("p") + ";hunter2":                 "malformed",
		server.URL("p") + "#hunter2":                 "has a #",
		"s3:///hunter2":                              "no bucket",
		"gs://hunter2":                               "no driver for gs://",
		"file://hunter2/dir":                         "three slashes",
	} {
		_, err := Open(t.Context(), url)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v; want %q, and no secret", url, err, want)
		}
	}
}

func TestMissingSettings(t *testing.T) {
	server := s3test.Start(t)
	for name, want := range map[string]string{"AWS_REGION": "no region", "AWS_SECRET_ACCESS_KEY": "no credentials"} {
		server.Setenv(t)
		t.Setenv(name, "")
		if _, err := Open(t.Context(), server.URL("p")); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), s3test.AccessKey) {
			t.Errorf("without %s: %v, want %q", name, err, want)
		}
	}
}

func TestRefusalsAndOutages(t *testing.T) {
	server := s3test.Start(t)
	server.Setenv(t)
	t.Setenv("AWS_MAX_ATTEMPTS", "1")
	good, noBucket := open(t, server.URL("p")), open(t, strings.Replace(server.URL("p"), s3test.Bucket, "other", 1))
	t.Setenv("AWS_ACCESS_KEY_ID", "wrong-access-key")
	wrongKey := open(t, server.URL("p"))
	for _, b := range []bucket.Bucket{noBucket, wrongKey} {
		if _, err := b.List(t.Context(), "d"); !errors.Is(err, bucket.ErrRefused) || strings.Contains(err.Error(), "wrong-access-key") {
			t.Errorf("%v: %v; want a refusal without the key", b, err)
		}
	}
	if err := HideSecrets(); err != nil || os.Getenv("AWS_SECRET_ACCESS_KEY") != "" {
		t.Errorf("HideSecrets: %v, and the key is %q", err, os.Getenv("AWS_SECRET_ACCESS_KEY"))
	}
	if err := good.Put(t.Context(), "k", []byte("v")); err != nil {
		t.Errorf("after HideSecrets: %v", err)
	}
	server.Down.Store(true)
	if _, err := good.Get(t.Context(), "k", 1); err == nil || errors.Is(err, bucket.ErrRefused) || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("while the server is down: %v; want an error that passes", err)
	}
}
