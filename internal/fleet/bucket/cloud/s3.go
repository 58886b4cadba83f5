package cloud

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"gocloud.dev/blob"
	"gocloud.dev/blob/s3blob"

	"github.com/ijongo/ijongo/internal/fleet/bucket"
)

const (
	requestTimeout = time.Minute // the SDK has none
	pageSize       = 1000
)

// An s3Bucket is a prefix in an S3 bucket.
type s3Bucket struct {
	blobs   *blob.Bucket
	prefix  string
	name    string
	secrets []string
}

func openS3(ctx context.Context, u *url.URL, query url.Values) (bucket.Bucket, error) {
	if u.Host == "" {
		return nil, errors.New("the store's URL has no bucket (write s3://BUCKET/PREFIX)")
	}
	b := &s3Bucket{prefix: strings.Trim(u.Path, "/"), name: printable(*u), secrets: []string{query.Get("role_external_id")}}
	for _, name := range secretVariables {
		b.secrets = append(b.secrets, os.Getenv(name))
	}
	// With the default, the SDK logs each response that has no checksum. Keys hold one.
	if !query.Has("response_checksum_validation") {
		query.Set("response_checksum_validation", "when_required")
	}
	root := &url.URL{Scheme: u.Scheme, Host: u.Host, RawQuery: query.Encode()}
	var opener s3blob.URLOpener
	var err error
	if b.blobs, err = opener.OpenBucketURL(ctx, root); err != nil {
		return nil, errors.New(b.redact(strings.ReplaceAll(err.Error(), root.String(), "s3://"+u.Host)))
	}
	var client *s3.Client
	if !b.blobs.As(&client) {
		return nil, errors.New("the S3 driver has no client")
	}
	o := client.Options()
	if query.Has("endpoint") || o.BaseEndpoint != nil {
		makePortable(&o, query)
		opener.Options.RequestChecksumCalculation = o.RequestChecksumCalculation
		if b.blobs, err = s3blob.OpenBucket(ctx, s3.New(o), u.Host, &opener.Options); err != nil {
			return nil, err
		}
	}
	return b, b.checkSettings(ctx, o)
}

// printable returns a URL without its one parameter that may be confidential.
func printable(u url.URL) string {
	u.RawQuery = strings.Join(slices.DeleteFunc(strings.Split(u.RawQuery, "&"), func(p string) bool {
		return strings.HasPrefix(p, "role_external_id=")
	}), "&")
	return u.String()
}

// checkSettings finds the mistakes that would otherwise look like an outage.
func (b *s3Bucket) checkSettings(ctx context.Context, o s3.Options) error {
	if o.Region == "" {
		return fmt.Errorf("%s: no region (set AWS_REGION; most other servers than Amazon's take us-east-1)", b)
	}
	if o.Credentials == nil || aws.IsCredentialsProvider(o.Credentials, aws.AnonymousCredentials{}) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	c, err := o.Credentials.Retrieve(ctx)
	if err != nil {
		return fmt.Errorf("%s: no credentials: %s (set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE)", b, b.redact(err.Error()))
	}
	b.secrets = append(b.secrets, c.AccessKeyID, c.SecretAccessKey, c.SessionToken)
	return nil
}

func (b *s3Bucket) String() string { return b.name }

func (b *s3Bucket) Get(ctx context.Context, key string, limit int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	r, err := b.blobs.NewReader(ctx, path.Join(b.prefix, key), nil)
	if err != nil {
		return nil, b.translate(getObject, err)
	}
	defer r.Close()
	data, err := bucket.ReadAll(r, limit)
	return data, b.translate(getObject, err)
}

func (b *s3Bucket) Put(ctx context.Context, key string, data []byte) error {
	return b.write(ctx, key, data, false)
}

func (b *s3Bucket) Create(ctx context.Context, key string, data []byte) error {
	err := b.write(ctx, key, data, true)
	if errors.Is(err, bucket.ErrRefused) { // perhaps by a server without conditional writes
		return b.Put(ctx, key, data)
	}
	return err
}

func (b *s3Bucket) write(ctx context.Context, key string, data []byte, ifNotExist bool) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	o := &blob.WriterOptions{ContentType: "application/octet-stream", IfNotExist: ifNotExist}
	return b.translate(putObject, b.blobs.WriteAll(ctx, path.Join(b.prefix, key), data, o))
}

func (b *s3Bucket) Delete(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	if err := b.translate(deleteObject, b.blobs.Delete(ctx, path.Join(b.prefix, key))); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func (b *s3Bucket) List(ctx context.Context, dir string) (names []string, err error) {
	o := &blob.ListOptions{Prefix: path.Join(b.prefix, dir) + "/", Delimiter: "/"}
	for token, pages := blob.FirstPageToken, 0; len(token) > 0; pages++ {
		if len(names) > bucket.MaxList || pages > bucket.MaxList {
			return nil, fmt.Errorf("%w: more than %d objects in %s", bucket.ErrTooLarge, bucket.MaxList, dir)
		}
		var page []*blob.ListObject
		timed, cancel := context.WithTimeout(ctx, requestTimeout)
		page, token, err = b.blobs.ListPage(timed, token, pageSize, o)
		cancel()
		if err != nil {
			return nil, b.translate(listBucket, err)
		}
		for _, object := range page {
			if name := strings.TrimSuffix(strings.TrimPrefix(object.Key, o.Prefix), "/"); name != "" {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
