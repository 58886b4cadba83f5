package cloud

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/aws/aws-sdk-go-v2/service/s3/types"
)

// parameters holds the query of an s3:// URL: where the bucket is, and what the configuration of the AWS SDK cannot say.
type parameters struct {
	region     string
	endpoint   string
	pathStyle  bool
	accelerate bool
	anonymous  bool
	encryption types.ServerSideEncryption
	kmsKey     string
}

const knownParameters = "region, endpoint, use_path_style, accelerate, anonymous, ssetype or kmskeyid"

// replacements say what to do in place of the parameters that other tools take in their URLs.
var replacements = map[string]string{
	"profile":                      "set AWS_PROFILE",
	"dualstack":                    "set AWS_USE_DUALSTACK_ENDPOINT",
	"fips":                         "set AWS_USE_FIPS_ENDPOINT",
	"request_checksum_calculation": "set AWS_REQUEST_CHECKSUM_CALCULATION",
	"response_checksum_validation": "set AWS_RESPONSE_CHECKSUM_VALIDATION",
	"rate_limiter_capacity":        "set AWS_MAX_ATTEMPTS",
	"role":                         "set role_arn in the profile that AWS_PROFILE names",
	"role_session_name":            "set role_session_name in the profile that AWS_PROFILE names",
	"role_external_id":             "set external_id in the profile that AWS_PROFILE names",
	"role_duration":                "set duration_seconds in the profile that AWS_PROFILE names",
	"web_identity_token_file":      "set AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN",
	"s3ForcePathStyle":             "write use_path_style",
	"hostname_immutable":           "write use_path_style",
	"disable_https":                "write endpoint=http://HOST",
	"awssdk":                       "remove it",
}

// parseParameters checks a query. If a parameter is repeated, its first value counts.
func parseParameters(query url.Values) (*parameters, error) {
	p := new(parameters)
	for _, name := range slices.Sorted(maps.Keys(query)) {
		if err := p.set(name, query.Get(name)); err != nil {
			return nil, err
		}
	}
	if p.accelerate && p.endpoint != "" {
		return nil, errors.New("accelerate selects an endpoint of Amazon (remove accelerate or endpoint)")
	}
	return p, nil
}

// set stores the value of a parameter. Its error never repeats the value, which may be a secret in the wrong place.
func (p *parameters) set(name, value string) error {
	invalid := func(advice string) error { return fmt.Errorf("invalid value for %s (write %s)", name, advice) }
	switches := map[string]*bool{"use_path_style": &p.pathStyle, "accelerate": &p.accelerate, "anonymous": &p.anonymous}
	switch {
	case switches[name] != nil:
		on, err := strconv.ParseBool(value)
		if err != nil {
			return invalid("true or false")
		}
		*switches[name] = on
	case name == "region":
		p.region = value
	case name == "endpoint":
		u, err := url.Parse(value)
		if value != "" && (err != nil || u.Scheme == "" || u.Host == "") {
			return invalid("https://HOST or http://HOST:PORT")
		}
		p.endpoint = value
	case name == "ssetype":
		known := p.encryption.Values()
		i := slices.IndexFunc(known, func(e types.ServerSideEncryption) bool { return strings.EqualFold(value, string(e)) })
		if i < 0 {
			return invalid("AES256, aws:kms or aws:kms:dsse")
		}
		p.encryption = known[i]
	case name == "kmskeyid":
		if value == "" { // S3 would silently encrypt with its default key
			return invalid("the ID, alias or ARN of a KMS key")
		}
		p.kmsKey = value
	default:
		return fmt.Errorf("unknown query parameter %q (%s)", name, cmp.Or(replacements[name], "write "+knownParameters))
	}
	return nil
}
