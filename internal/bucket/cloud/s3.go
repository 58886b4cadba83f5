package cloud

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
	"gocloud.dev/blob"
	"gocloud.dev/blob/s3blob"
	"gocloud.dev/gcerrors"

	"github.com/ijongo/ijongo/internal/bucket"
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
	var err error
	if b.blobs, err = new(s3blob.URLOpener).OpenBucketURL(ctx, root); err != nil {
		return nil, errors.New(b.redact(strings.ReplaceAll(err.Error(), root.String(), "s3://"+u.Host)))
	}
	return b, b.checkSettings(ctx)
}

// printable returns a URL without its one parameter that may be confidential.
func printable(u url.URL) string {
	u.RawQuery = strings.Join(slices.DeleteFunc(strings.Split(u.RawQuery, "&"), func(p string) bool {
		return strings.HasPrefix(p, "role_external_id=")
	}), "&")
	return u.String()
}

// checkSettings finds the mistakes that would otherwise look like an outage.
func (b *s3Bucket) checkSettings(ctx context.Context) error {
	var client *s3.Client
	if !b.blobs.As(&client) {
		return errors.New("the S3 driver has no client")
	}
	o := client.Options()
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
		return nil, b.translate(err)
	}
	defer r.Close()
	data, err := bucket.ReadAll(r, limit)
	return data, b.translate(err)
}

func (b *s3Bucket) Put(ctx context.Context, key string, data []byte) error {
	return b.write(ctx, key, data, false)
}

func (b *s3Bucket) Create(ctx context.Context, key string, data []byte) error {
	err := b.write(ctx, key, data, true)
	if errors.Is(err, errors.ErrUnsupported) { // a server without conditional writes
		return b.Put(ctx, key, data)
	}
	return err
}

func (b *s3Bucket) write(ctx context.Context, key string, data []byte, ifNotExist bool) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	o := &blob.WriterOptions{ContentType: "application/octet-stream", IfNotExist: ifNotExist}
	return b.translate(b.blobs.WriteAll(ctx, path.Join(b.prefix, key), data, o))
}

func (b *s3Bucket) Delete(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	if err := b.translate(b.blobs.Delete(ctx, path.Join(b.prefix, key))); !errors.Is(err, fs.ErrNotExist) {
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
			return nil, b.translate(err)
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

// translate returns the error of package bucket for one of the SDK, without secrets.
func (b *s3Bucket) translate(err error) error {
	if err == nil || errors.Is(err, bucket.ErrTooLarge) {
		return err
	}
	text, code, status := err.Error(), "", 0
	if api, ok := errors.AsType[smithy.APIError](err); ok {
		code, text = api.ErrorCode(), api.ErrorCode()+": "+api.ErrorMessage()
	} else if send, ok := errors.AsType[*url.Error](err); ok {
		text = send.Err.Error()
	}
	if response, ok := errors.AsType[*smithyhttp.ResponseError](err); ok {
		status = response.HTTPStatusCode()
	}
	text = b.redact(text)
	switch {
	case code == "NoSuchBucket", status == http.StatusUnauthorized, status == http.StatusForbidden, status == http.StatusMovedPermanently:
		return fmt.Errorf("%w: %s", bucket.ErrRefused, text)
	case status == http.StatusPreconditionFailed:
		return fs.ErrExist
	case status == http.StatusNotImplemented:
		return fmt.Errorf("%w: %s", errors.ErrUnsupported, text)
	case gcerrors.Code(err) == gcerrors.NotFound:
		return fs.ErrNotExist
	}
	return errors.New(text)
}

func (b *s3Bucket) redact(text string) string {
	const shortest = 4 // a shorter one would garble the message, and is no secret
	for _, secret := range b.secrets {
		if len(secret) >= shortest {
			text = strings.ReplaceAll(text, secret, "[redacted]")
		}
	}
	return text
}
