// Package cloud opens the bucket that a URL names.
//
//	file:///DIR
//	s3://BUCKET/PREFIX?region=…&endpoint=…&use_path_style=true
//
// S3 goes through gocloud.dev/blob, whose s3blob.URLOpener lists the parameters. The
// credentials are those that the AWS SDK finds. A URL must not hold any, and they are
// cut from errors.
//
// Each driver is compiled by everyone who installs the command, so only S3 is linked;
// docs/results.md has the cost of the others. Google Cloud Storage has an S3 endpoint.
package cloud
