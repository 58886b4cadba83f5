package cloud

//lint:file-ignore SA1019 Only the SDK's first resolver of endpoints supports all parameters; see setAddress.

import (
	"cmp"
	"context"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/ratelimit"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// newClient returns a client with the settings of the environment and of AWS's
// configuration files, except where p overrides them.
func newClient(ctx context.Context, p *parameters) (*s3.Client, error) {
	cfg, err := config.LoadDefaultConfig(ctx, p.override)
	if err != nil {
		return nil, fmt.Errorf("%w (check the URL's profile, the AWS_ variables and ~/.aws/config)", err)
	}
	if p.role.arn != "" {
		cfg.Credentials = aws.NewCredentialsCache(p.role.credentials(sts.NewFromConfig(cfg)))
	}
	return s3.NewFromConfig(cfg, func(o *s3.Options) {
		p.setAddress(o)
		o.Retryer = retry.NewStandard(p.rationRetries)
		if p.endpoint != "" || o.BaseEndpoint != nil {
			makePortable(o, p)
		}
	}), nil
}

// override sets the options that the SDK would otherwise take from the environment.
func (p *parameters) override(o *config.LoadOptions) error {
	o.Region = p.region
	o.SharedConfigProfile = p.profile
	o.RequestChecksumCalculation = p.requestChecksum
	// By default the SDK logs each response that has no checksum. Keys hold a checksum already.
	o.ResponseChecksumValidation = cmp.Or(p.responseChecksum, aws.ResponseChecksumValidationWhenRequired)
	if p.anonymous {
		o.Credentials = aws.AnonymousCredentials{}
	}
	if p.dualStack {
		o.UseDualStackEndpoint = aws.DualStackEndpointStateEnabled
	}
	if p.fips {
		o.UseFIPSEndpoint = aws.FIPSEndpointStateEnabled
	}
	return nil
}

// setAddress sets the options that apply to the address of S3, but not of STS.
func (p *parameters) setAddress(o *s3.Options) {
	o.UsePathStyle = p.pathStyle
	o.UseAccelerate = p.accelerate
	o.EndpointOptions.DisableHTTPS = p.disableHTTPS
	if p.endpoint != "" {
		// The newer o.BaseEndpoint cannot be combined with fips, dualstack or accelerate.
		o.EndpointResolver = s3.EndpointResolverFromURL(p.endpoint, func(e *aws.Endpoint) {
			e.HostnameImmutable = p.hostnameImmutable
		})
	}
}

// rationRetries replaces the SDK's budget of retries, which a long outage would use up.
func (p *parameters) rationRetries(o *retry.StandardOptions) {
	o.RateLimiter = ratelimit.None
	if p.retryTokens > 0 {
		o.RateLimiter = ratelimit.NewTokenRateLimit(uint(p.retryTokens))
	}
}

// credentials returns a provider that asks STS for temporary credentials of the role.
func (r *role) credentials(client *sts.Client) aws.CredentialsProvider {
	if r.tokenFile == "" {
		return stscreds.NewAssumeRoleProvider(client, r.arn, func(o *stscreds.AssumeRoleOptions) {
			o.RoleSessionName = r.session
			o.Duration = r.duration
			o.ExternalID = optional(r.externalID)
		})
	}
	token := stscreds.IdentityTokenFile(r.tokenFile)
	return stscreds.NewWebIdentityRoleProvider(client, r.arn, token, func(o *stscreds.WebIdentityRoleOptions) {
		o.RoleSessionName = r.session
		o.Duration = r.duration
	})
}

// optional returns nil for an empty string, so that the SDK omits the field from its request.
func optional(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
