// Package cloud opens the bucket that a URL names.
//
//	file:///DIR
//	s3://BUCKET/PREFIX?endpoint=…&use_path_style=true
//
// The parameters are listed in docs/reference/fleet.md. All else, such as the role and the credentials, comes from the
// configuration of the AWS SDK. A URL must hold no credentials, and they are cut from errors.
//
// With an endpoint, requests keep to what servers of other makers understand: they carry
// no optional checksum, and no signed header that a proxy may rewrite. A response in the
// 400s is a refusal and names its remedy, unless it asks for another attempt.
//
// Everyone who installs the command compiles its drivers, so S3 is the only cloud API.
// Google Cloud Storage has an S3 endpoint.
package cloud
