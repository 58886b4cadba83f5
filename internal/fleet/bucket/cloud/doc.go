// Package cloud opens the bucket that a URL names.
//
//	file:///DIR
//	s3://BUCKET/PREFIX?region=…&endpoint=…&use_path_style=true
//
// S3 goes through gocloud.dev/blob, whose s3blob.URLOpener lists the parameters. The
// credentials are those that the AWS SDK finds. A URL must not hold any, and they are
// cut from errors.
//
// With an endpoint, requests keep to what servers of other makers understand: they carry
// no optional checksum, and no signed header that a proxy may rewrite. A response in the
// 400s is a refusal and names its remedy, unless it asks for another attempt.
//
// Everyone who installs the command compiles its drivers, so only S3 is linked. With
// gocloud.dev v0.49.0, go build of one package after the other takes these CPU seconds on
// a loaded machine:
//
//	blob       25
//	s3blob     26   with blob, 81 MB of modules
//	azureblob  42   not linked
//	gcsblob    66   not linked; Google Cloud Storage has an S3 endpoint
package cloud
