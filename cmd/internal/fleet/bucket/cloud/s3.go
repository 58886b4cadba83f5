package cloud

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const (
	requestTimeout = time.Minute // the SDK has none
	pageSize       = 1000
)

// An s3Bucket is a prefix in an S3 bucket.
type s3Bucket struct {
	client  *s3.Client
	params  *parameters
	bucket  string
	prefix  string
	name    string   // the URL, safe to print
	secrets []string // cut from errors
}

func openS3(ctx context.Context, u *url.URL, query url.Values) (bucket.Bucket, error) {
	if u.Host == "" {
		return nil, errors.New("the store's URL has no bucket (write s3://BUCKET/PREFIX)")
	}
	if !utf8.ValidString(u.Path) {
		return nil, errors.New("the store's prefix is not UTF-8 (write %25 if a % is part of a name)")
	}
	params, err := parseParameters(query)
	if err != nil {
		return nil, fmt.Errorf("the store's URL: %w", err)
	}
	b := &s3Bucket{params: params, bucket: u.Host, prefix: strings.Trim(u.Path, "/"), name: u.String()}
	for _, name := range secretVariables {
		b.secrets = append(b.secrets, os.Getenv(name))
	}
	b.client, err = newClient(ctx, params)
	if err != nil {
		return nil, fmt.Errorf("s3://%s: %s", b.bucket, b.redact(err.Error()))
	}
	return b, b.checkSettings(ctx)
}

// checkSettings finds the mistakes that would otherwise look like an outage.
func (b *s3Bucket) checkSettings(ctx context.Context) error {
	o := b.client.Options()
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

// storedKey returns the full name of an object in S3.
func (b *s3Bucket) storedKey(key string) *string {
	return aws.String(escape(path.Join(b.prefix, key)))
}

func (b *s3Bucket) Get(ctx context.Context, key string, limit int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	object, err := b.client.GetObject(ctx, &s3.GetObjectInput{Bucket: &b.bucket, Key: b.storedKey(key)})
	if err != nil {
		return nil, b.translate(getObject, err)
	}
	defer object.Body.Close()
	data, err := bucket.ReadAll(object.Body, limit)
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

// write sends an object in one request. S3 allows 5 GB, far more than any object of a store.
func (b *s3Bucket) write(ctx context.Context, key string, data []byte, ifNotExist bool) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	input := &s3.PutObjectInput{
		Bucket:               &b.bucket,
		Key:                  b.storedKey(key),
		Body:                 bytes.NewReader(data),
		ContentType:          aws.String("application/octet-stream"),
		ServerSideEncryption: b.params.encryption,
		SSEKMSKeyId:          optional(b.params.kmsKey),
	}
	if ifNotExist {
		input.IfNoneMatch = aws.String("*")
	}
	_, err := b.client.PutObject(ctx, input)
	return b.translate(putObject, err)
}

func (b *s3Bucket) Delete(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	_, err := b.client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: &b.bucket, Key: b.storedKey(key)})
	err = b.translate(deleteObject, err)
	if errors.Is(err, fs.ErrNotExist) { // Amazon reports success, but other servers may not
		return nil
	}
	return err
}

func (b *s3Bucket) List(ctx context.Context, dir string) ([]string, error) {
	prefix := path.Join(b.prefix, dir) + "/"
	var names []string
	var token string
	for pages := 0; pages <= bucket.MaxList && len(names) <= bucket.MaxList; pages++ {
		keys, next, err := b.listPage(ctx, escape(prefix), token)
		if err != nil {
			return nil, b.translate(listBucket, err)
		}
		for _, key := range keys {
			name := strings.TrimSuffix(strings.TrimPrefix(unescape(key), prefix), "/")
			if name != "" {
				names = append(names, name)
			}
		}
		if next == "" {
			return ordered.Distinct(names), nil
		}
		token = next
	}
	return nil, fmt.Errorf("%w: more than %d objects in %s", bucket.ErrTooLarge, bucket.MaxList, dir)
}

// listPage returns the stored keys of the objects and directories on one page of a listing,
// and the token of the next page. The token is empty before the first page and after the last.
func (b *s3Bucket) listPage(ctx context.Context, prefix, token string) (keys []string, next string, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	page, err := b.client.ListObjectsV2(ctx, &s3.ListObjectsV2Input{
		Bucket:            &b.bucket,
		Prefix:            &prefix,
		Delimiter:         aws.String("/"),
		MaxKeys:           aws.Int32(pageSize),
		ContinuationToken: optional(token),
	})
	if err != nil {
		return nil, "", err
	}
	for _, object := range page.Contents {
		keys = append(keys, aws.ToString(object.Key))
	}
	for _, dir := range page.CommonPrefixes {
		keys = append(keys, aws.ToString(dir.Prefix))
	}
	next = aws.ToString(page.NextContinuationToken)
	switch {
	case page.IsTruncated == nil: // the token has to decide
	case !*page.IsTruncated: // some servers send a token with the last page too
		next = ""
	case next == "":
		return nil, "", errors.New("the server has cut a listing short, and has sent no token for the rest")
	}
	return keys, next, nil
}
