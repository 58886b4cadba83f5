package cloud

import (
	"context"
	"errors"
	"net/http"
	"os"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// makePortable turns off those defaults of the SDK that servers other than Amazon's reject.
func makePortable(o *s3.Options) {
	// Over TLS the optional checksum is sent as a trailer, which Ceph 18 takes for content.
	if os.Getenv("AWS_REQUEST_CHECKSUM_CALCULATION") == "" {
		o.RequestChecksumCalculation = aws.RequestChecksumCalculationWhenRequired
	}
	if os.Getenv("AWS_RESPONSE_CHECKSUM_VALIDATION") == "" {
		o.ResponseChecksumValidation = aws.ResponseChecksumValidationWhenRequired
	}
	o.APIOptions = append(o.APIOptions, unsignedEncoding)
}

// unsignedEncoding keeps Accept-Encoding out of the signature: Google Cloud Storage and some
// proxies rewrite it before the signature is checked. The header is still sent, with the SDK's
// value, as net/http would otherwise ask for gzip.
func unsignedEncoding(stack *middleware.Stack) error {
	const signing, name = "Signing", "Accept-Encoding"
	return errors.Join(
		stack.Finalize.Insert(editHeader("RemoveAcceptEncoding", func(h http.Header) { h.Del(name) }), signing, middleware.Before),
		stack.Finalize.Insert(editHeader("RestoreAcceptEncoding", func(h http.Header) { h.Set(name, "identity") }), signing, middleware.After),
	)
}

func editHeader(id string, edit func(http.Header)) middleware.FinalizeMiddleware {
	return middleware.FinalizeMiddlewareFunc(id, func(ctx context.Context, in middleware.FinalizeInput, next middleware.FinalizeHandler) (middleware.FinalizeOutput, middleware.Metadata, error) {
		if r, ok := in.Request.(*smithyhttp.Request); ok {
			edit(r.Header)
		}
		return next.HandleFinalize(ctx, in)
	})
}
