package versitygw

import (
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/versity/versitygw/backend/meta"
	"github.com/versity/versitygw/backend/posix"
	"github.com/versity/versitygw/s3response"
)

// These tests show in plain Go what FuzzObjects finds. If one fails, versitygw was fixed.

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// xattrs are the default store of attributes, in which a setxattr can fail.
type xattrs struct {
	meta.XattrMeta
	full string // the attribute of the current object for which there is no space
}

func (x *xattrs) StoreAttribute(f *os.File, bucket, object, attribute string, value []byte) error {
	if object == "key" && attribute == x.full {
		return syscall.ENOSPC
	}
	return x.XattrMeta.StoreAttribute(f, bucket, object, attribute, value)
}

// A gateway has one bucket with one key.
type gateway struct {
	*posix.Posix
	*xattrs
}

func open(t *testing.T, o posix.PosixOpts) gateway {
	t.Chdir(t.TempDir())
	g := gateway{xattrs: new(xattrs)}
	g.Posix = must(posix.New(".", g.xattrs, o))
	t.Cleanup(g.Shutdown)
	must(0, g.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: bucket, CreateBucketConfiguration: &types.CreateBucketConfiguration{}}, []byte("{}")))
	if o.VersioningDir != "" {
		must(0, g.PutBucketVersioning(ctx, *bucket, types.BucketVersioningStatusEnabled))
	}
	return g
}

func (g gateway) put(body string) (version string, err error) {
	out, err := g.PutObject(ctx, s3response.PutObjectInput{Bucket: bucket, Key: new("key"), Tagging: new("a=b"),
		Body: strings.NewReader(body), ContentLength: new(int64(len(body)))})
	return out.VersionID, err
}

func (g gateway) delete(version string) error {
	return failure(g.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: bucket, Key: new("key"), VersionId: &version}))
}

func (g gateway) wantVersions(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, v := range must(g.ListObjectVersions(ctx, &s3.ListObjectVersionsInput{Bucket: bucket, MaxKeys: new(int32(100))})).Versions {
		got = append(got, *v.VersionId)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the versions are %q, want %q", got, want)
	}
}

// twoVersions begins with the control: a put and a delete of the latest version, without a fault.
func twoVersions(t *testing.T) (g gateway, older, latest string) {
	g = open(t, posix.PosixOpts{VersioningDir: t.TempDir()})
	older, latest = must(g.put(strings.Repeat("1", 2<<20))), must(g.put("two"))
	must(0, g.delete(must(g.put("three"))))
	g.wantVersions(t, latest, older)
	return g, older, latest
}

func TestHiddenVersions(t *testing.T) {
	g, older, latest := twoVersions(t)
	var limit syscall.Rlimit
	must(0, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
	must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 1 << 20, Max: limit.Max})) // half of the older version
	err := g.delete(latest)
	must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit))
	t.Log(err)
	must(0, g.delete(latest)) // a retry succeeds, and does not help
	g.wantVersions(t)
	if _, err := g.HeadObject(ctx, &s3.HeadObjectInput{Bucket: bucket, Key: new("key"), VersionId: &older}); err == nil {
		t.Error("the older version is there, want it gone")
	}
}

func TestBareVersion(t *testing.T) {
	g, older, latest := twoVersions(t)
	g.full = "version-id"
	t.Log(g.delete(latest))
	g.wantVersions(t, "null", older)
}

func TestDuplicateVersion(t *testing.T) {
	g, older, latest := twoVersions(t)
	g.full = "etag"
	t.Log(g.put("four"))
	g.full = ""
	g.wantVersions(t, latest, latest, older)
	must(0, g.delete(latest)) // succeeds, and restores the copy
	g.wantVersions(t, latest, older)
}

func TestMissingTags(t *testing.T) {
	for full, want := range map[string]int{"": 1, "X-Amz-Tagging": 0} {
		g := open(t, posix.PosixOpts{})
		must(g.put("one"))
		g.full = full
		t.Log(g.put("two"))
		if tags := must(g.GetObjectTagging(ctx, *bucket, "key", "")); len(tags) != want {
			t.Errorf("no space for %q: the tags are %v, want %d", full, tags, want)
		}
	}
}

func TestTemporaryName(t *testing.T) {
	// listed reports whether a listing during overwrites has a key that nobody has put.
	listed := func(o posix.PosixOpts, within time.Duration) bool {
		g := open(t, o)
		var done atomic.Bool
		var wg sync.WaitGroup
		defer wg.Wait()
		defer done.Store(true)
		wg.Go(func() {
			for !done.Load() {
				must(g.put("one"))
			}
		})
		for start := time.Now(); time.Since(start) < within; {
			for _, object := range must(g.ListObjects(ctx, &s3.ListObjectsInput{Bucket: bucket, MaxKeys: new(int32(100))})).Contents {
				if *object.Key != "key" {
					t.Log(*object.Key)
					return true
				}
			}
		}
		return false
	}
	if listed(posix.PosixOpts{ForceNoTmpFile: true}, time.Second) {
		t.Error("a temporary name is listed without O_TMPFILE")
	}
	if !listed(posix.PosixOpts{}, time.Minute) {
		t.Error("no temporary name is listed, want one")
	}
}
