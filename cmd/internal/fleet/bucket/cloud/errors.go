package cloud

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
)

// An action is a kind of request, by the name of the permission that it needs.
type action string

const (
	listBucket   action = "s3:ListBucket"
	getObject    action = "s3:GetObject"
	putObject    action = "s3:PutObject"
	deleteObject action = "s3:DeleteObject"
)

const (
	checkKeys     = "check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
	checkRegion   = "set AWS_REGION to the region of the bucket"
	checkEndpoint = "check the URL's endpoint; servers other than Amazon's may need use_path_style=true"
	noChecksums   = "set AWS_REQUEST_CHECKSUM_CALCULATION=when_required"
)

// remedies say what to do about a refusal, by its error code.
var remedies = map[string]string{
	"AuthorizationHeaderMalformed": checkRegion,
	"BadDigest":                    noChecksums,
	"ExpiredToken":                 "use credentials that outlast the search",
	"InvalidAccessKeyId":           checkKeys,
	"NoSuchBucket":                 "create the bucket; servers other than Amazon's may need use_path_style=true",
	"PermanentRedirect":            checkRegion,
	"RequestTimeTooSkewed":         "set this machine's clock",
	"SignatureDoesNotMatch":        checkKeys + ", and that no proxy changes the requests",
	"XAmzContentSHA256Mismatch":    noChecksums,
}

// fullCodes are the error codes of Ceph and MinIO for an exhausted quota.
var fullCodes = []string{"QuotaExceeded", "XMinioAdminBucketQuotaExceeded"}

// translate returns the error of package bucket for one of the SDK, without secrets.
func (b *s3Bucket) translate(a action, err error) error {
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
	_, isFromS3 := errors.AsType[s3.ResponseError](err) // or else the SDK may have been refreshing its credentials
	text = b.redact(text)
	refused := func(remedy string) error {
		return fmt.Errorf("%w: %s (%s)", bucket.ErrRefused, text, cmp.Or(remedies[code], remedy))
	}
	switch {
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return refused("set AWS_CA_BUNDLE to the certificate of the server's authority")
	case errors.Is(err, http.ErrSchemeMismatch):
		return refused("write http:// in the URL's endpoint")
	case errors.As(err, new(*net.DNSError)): // name servers have outages too
		return fmt.Errorf("%s (%s)", text, checkEndpoint)
	case !isFromS3 && !transient(status, code):
		return refused("check the role or the other source of the credentials, which could not be refreshed")
	case status == http.StatusInsufficientStorage, slices.Contains(fullCodes, code):
		return fmt.Errorf("%w: %s", bucket.ErrFull, text)
	case status == http.StatusPreconditionFailed:
		return fs.ErrExist
	case status == http.StatusNotFound && code != "NoSuchBucket" && (a == getObject || a == deleteObject):
		return fs.ErrNotExist
	case transient(status, code):
		return errors.New(text)
	case status == http.StatusUnauthorized, status == http.StatusForbidden:
		return refused("grant " + string(a))
	}
	return refused(checkEndpoint)
}

// transient reports whether the same request may succeed later. The status is 0 without a response.
func transient(status int, code string) bool {
	_, retryable := retry.DefaultRetryableErrorCodes[code]
	_, throttled := retry.DefaultThrottleErrorCodes[code]
	switch status {
	case http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return true
	case http.StatusNotImplemented:
		return false
	}
	return retryable || throttled || status < 300 || status >= 500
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
