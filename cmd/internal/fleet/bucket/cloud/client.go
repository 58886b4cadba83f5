package cloud

import (
	"context"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/ratelimit"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go/logging"
)

// newClient returns a client with the settings of the environment and of AWS's configuration files, and those of p.
func newClient(ctx context.Context, p *parameters) (*s3.Client, error) {
	// An empty region is ignored. The SDK would log a failed refresh of credentials, with whatever secret the error has.
	cfg, err := config.LoadDefaultConfig(ctx, config.WithRegion(p.region), config.WithLogger(logging.Nop{}))
	if err != nil {
		return nil, fmt.Errorf("%w (check the AWS_ variables and ~/.aws/config)", err)
	}
	return s3.NewFromConfig(cfg, p.apply), nil
}

func (p *parameters) apply(o *s3.Options) {
	o.UsePathStyle = p.pathStyle
	o.UseAccelerate = p.accelerate
	o.DisableLogOutputChecksumValidationSkipped = true // keys hold a checksum already
	o.Retryer = newRetryer(o.RetryMode)
	if p.anonymous {
		o.Credentials = aws.AnonymousCredentials{}
	}
	if p.endpoint != "" {
		o.BaseEndpoint = &p.endpoint
		o.EndpointOptions = s3.EndpointResolverOptions{} // the SDK refuses FIPS and dual stack beside an endpoint
	}
	if o.BaseEndpoint != nil {
		makePortable(o)
	}
}

// newRetryer returns the SDK's retryer for a mode, but without its budget of retries, which a long outage would use up.
func newRetryer(mode aws.RetryMode) aws.Retryer {
	unlimited := func(o *retry.StandardOptions) { o.RateLimiter = ratelimit.None }
	if mode == aws.RetryModeAdaptive {
		return retry.NewAdaptiveMode(func(o *retry.AdaptiveModeOptions) { o.StandardOptions = append(o.StandardOptions, unlimited) })
	}
	return retry.NewStandard(unlimited)
}

// optional returns nil for an empty string, so that the SDK omits the field from its request.
func optional(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
