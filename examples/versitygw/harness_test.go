// Package versitygw tests the posix backend of versitygw through the S3 client of AWS.
package versitygw

import (
	"context"
	"crypto/md5"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

var (
	ctx, bucket = context.Background(), new("bucket")
	client      = s3.New(s3.Options{BaseEndpoint: new("http://a:7070"), Region: "us-east-1", UsePathStyle: true,
		RetryMaxAttempts: 1, Credentials: credentials.NewStaticCredentialsProvider("user", "secret", "")})
)

func FuzzObjects(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Program("a", "github.com/ijongo/ijongo/examples/versitygw/server", "-disableotmp="+c.Choose("disableotmp", "false", "true"))
		c.Ready("listening on")
		c.Faults, c.Startup = cluster.DefaultFaults&^cluster.Power, 100*time.Millisecond // versitygw never calls fsync
		kind := c.Choose("workload", "overwrites", "versions", "uploads")
		c.Setup(func() error {
			_, err := client.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: bucket})
			if err = ignore[*types.BucketAlreadyOwnedByYou](err); err != nil || kind != "versions" {
				return err
			}
			return failure(client.PutBucketVersioning(ctx, &s3.PutBucketVersioningInput{Bucket: bucket,
				VersioningConfiguration: &types.VersioningConfiguration{Status: "Enabled"}}))
		})
		o := workload.Options{Writers: c.ChooseInt("writers", 1, 2), NoReaders: !c.ChooseBool("readers"), Pause: 50 * time.Millisecond}
		switch kind {
		case "overwrites":
			overwrites(c, o)
		case "versions":
			versions(c, o)
		case "uploads":
			workload.Set{Add: upload, Read: list, Options: o, Remove: func(_, v string) error {
				return failure(client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: bucket, Key: new("dir/" + v)}))
			}}.Attach(c)
		}
	})
}

// overwrites treats one object as a register.
func overwrites(c *cluster.Cluster, o workload.Options) {
	put := func(key, v string, match *string) error {
		return failure(client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: &key, Body: strings.NewReader(v), IfMatch: match, Tagging: new("value=" + v)}))
	}
	workload.Register{
		Keys: 1, Options: o,
		Write: func(_, key, v string) error { return put(key, v, nil) },
		CompareAndSwap: func(_, key, old, v string) (bool, error) {
			err := put(key, v, new(etag(old)))
			if err != nil && strings.Contains(err.Error(), "PreconditionFailed") {
				return false, nil
			}
			return err == nil, err
		},
		Read: func(_, key string) (string, error) {
			out, err := client.GetObject(ctx, &s3.GetObjectInput{Bucket: bucket, Key: &key})
			if err != nil {
				return "", ignore[*types.NoSuchKey](err)
			}
			defer out.Body.Close()
			body, err := io.ReadAll(out.Body)
			if err == nil && *out.ETag != etag(string(body)) {
				c.Violated("the ETag is that of the body", "%s has %s", body, *out.ETag)
			} else if err == nil && out.TagCount == nil {
				c.Violated("an object has its tags", "%s has none", body)
			}
			return string(body), err
		},
	}.Attach(c)
	c.Finally("only objects are listed", func() error {
		keys, err := list("a")
		if len(keys) > 1 {
			return fmt.Errorf("the bucket has %q", keys)
		}
		return err
	})
}

// versions treats the versions of one object as a set.
func versions(c *cluster.Cluster, o workload.Options) {
	key, ids, values := new("key"), map[string]*string{}, map[string]string{"": "a version without ETag"}
	workload.Set{
		Options: o,
		Add: func(_, v string) error {
			values[etag(v)] = v
			out, err := client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: key, Body: strings.NewReader(v)})
			if err == nil {
				ids[v] = out.VersionId
			}
			return err
		},
		Remove: func(_, v string) error {
			return failure(client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: bucket, Key: key, VersionId: ids[v]}))
		},
		Read: func(string) (all []string, err error) {
			out, err := client.ListObjectVersions(ctx, &s3.ListObjectVersionsInput{Bucket: bucket, Prefix: key})
			if err != nil {
				return nil, err
			}
			for _, v := range out.Versions {
				all = append(all, values[*v.ETag])
			}
			return all, nil
		},
	}.Attach(c)
	c.Move("mark", func(cluster.Call) error { // a delete marker keeps all versions
		return failure(client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: bucket, Key: key}))
	})
}

// upload stores a new object by a multipart upload. It tries to complete that three times, the client's default.
func upload(_, v string) error {
	u, err := client.CreateMultipartUpload(ctx, &s3.CreateMultipartUploadInput{Bucket: bucket, Key: new("dir/" + v)})
	if err != nil {
		return workload.Rejected(err)
	}
	part, err := client.UploadPart(ctx, &s3.UploadPartInput{Bucket: bucket, Key: u.Key, UploadId: u.UploadId, PartNumber: new(int32(1)), Body: strings.NewReader(v)})
	if err != nil {
		return workload.Rejected(err)
	}
	return failure(client.CompleteMultipartUpload(ctx, &s3.CompleteMultipartUploadInput{Bucket: bucket, Key: u.Key, UploadId: u.UploadId,
		MultipartUpload: &types.CompletedMultipartUpload{Parts: []types.CompletedPart{{ETag: part.ETag, PartNumber: new(int32(1))}}},
	}, func(o *s3.Options) { o.RetryMaxAttempts = 3 }))
}

func list(string) (names []string, err error) {
	out, err := client.ListObjectsV2(ctx, &s3.ListObjectsV2Input{Bucket: bucket})
	if err != nil {
		return nil, err
	}
	for _, object := range out.Contents {
		names = append(names, path.Base(*object.Key))
	}
	return names, nil
}

func etag(body string) string { return fmt.Sprintf(`"%x"`, md5.Sum([]byte(body))) }

func failure(_ any, err error) error { return err }

// ignore returns err unless it is an E.
func ignore[E error](err error) error {
	if _, ok := errors.AsType[E](err); ok {
		return nil
	}
	return err
}
