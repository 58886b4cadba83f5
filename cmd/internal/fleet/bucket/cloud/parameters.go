package cloud

import (
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
)

// parameters holds the query of an s3:// URL. A zero field selects the default.
type parameters struct {
	region            string
	endpoint          string
	pathStyle         bool
	hostnameImmutable bool
	disableHTTPS      bool
	dualStack         bool
	fips              bool
	accelerate        bool

	profile   string
	anonymous bool
	role      role

	encryption       types.ServerSideEncryption
	kmsKey           string
	requestChecksum  aws.RequestChecksumCalculation
	responseChecksum aws.ResponseChecksumValidation
	retryTokens      int64 // retries are not rationed unless it is positive
}

// A role is an IAM role to assume.
type role struct {
	arn        string
	session    string
	externalID string
	duration   time.Duration
	tokenFile  string // if set, its OIDC token takes the place of credentials
}

// A setter parses and stores the value of one parameter. Its error says what to write
// instead, and never repeats the value, which may be a secret in the wrong place.
type setter func(value string) error

func (p *parameters) setters() map[string]setter {
	return map[string]setter{
		"region":             setText(&p.region),
		"endpoint":           p.setEndpoint,
		"use_path_style":     setBool(&p.pathStyle),
		"s3ForcePathStyle":   setBool(&p.pathStyle),
		"hostname_immutable": setBool(&p.hostnameImmutable),
		"disable_https":      setBool(&p.disableHTTPS),
		"dualstack":          setBool(&p.dualStack),
		"fips":               setBool(&p.fips),
		"accelerate":         setBool(&p.accelerate),

		"profile":                 setText(&p.profile),
		"anonymous":               setBool(&p.anonymous),
		"role":                    p.role.setARN,
		"role_session_name":       setText(&p.role.session),
		"role_external_id":        setText(&p.role.externalID),
		"role_duration":           p.role.setDuration,
		"web_identity_token_file": setText(&p.role.tokenFile),

		"ssetype":  p.setEncryption,
		"kmskeyid": p.setKMSKey,
		"request_checksum_calculation": setChecksum(&p.requestChecksum,
			aws.RequestChecksumCalculationWhenSupported, aws.RequestChecksumCalculationWhenRequired),
		"response_checksum_validation": setChecksum(&p.responseChecksum,
			aws.ResponseChecksumValidationWhenSupported, aws.ResponseChecksumValidationWhenRequired),
		"rate_limiter_capacity": p.setRetryTokens,
		"awssdk":                setText(new(string)), // ignored: there is only one SDK
	}
}

// parseParameters checks a query. If a parameter is repeated, its first value counts.
func parseParameters(query url.Values) (*parameters, error) {
	p := new(parameters)
	setters := p.setters()
	// In reverse order, s3ForcePathStyle overrides its synonym use_path_style.
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(query))) {
		set, ok := setters[name]
		if !ok {
			known := strings.Join(slices.Sorted(maps.Keys(setters)), ", ")
			return nil, fmt.Errorf("unknown query parameter %q (write one of %s)", name, known)
		}
		if err := set(query.Get(name)); err != nil {
			return nil, fmt.Errorf("invalid value for %s (%w)", name, err)
		}
	}
	return p, p.checkRole()
}

// checkRole rejects parameters that would have no effect beside the others.
func (p *parameters) checkRole() error {
	switch {
	case p.role == role{}:
		return nil
	case p.role.arn == "":
		return errors.New("role_session_name, role_external_id, role_duration and web_identity_token_file need a role (add role=ARN)")
	case p.anonymous:
		return errors.New("an anonymous client cannot assume a role (remove anonymous or role)")
	case p.role.tokenFile != "" && p.role.externalID != "":
		return errors.New("a web identity has no external ID (remove role_external_id or web_identity_token_file)")
	}
	return nil
}

func setText(field *string) setter {
	return func(value string) error {
		*field = value
		return nil
	}
}

func setBool(field *bool) setter {
	return func(value string) error {
		on, err := strconv.ParseBool(value)
		if err != nil {
			return errors.New("write true or false")
		}
		*field = on
		return nil
	}
}

func setChecksum[Mode any](field *Mode, whenSupported, whenRequired Mode) setter {
	return func(value string) error {
		switch strings.ToLower(value) {
		case "when_supported":
			*field = whenSupported
		case "when_required":
			*field = whenRequired
		default:
			return errors.New("write when_supported or when_required")
		}
		return nil
	}
}

func (p *parameters) setEndpoint(value string) error {
	if value == "" {
		return nil
	}
	if u, err := url.Parse(value); err != nil || u.Host == "" {
		return errors.New("write https://HOST or http://HOST:PORT")
	}
	p.endpoint = value
	return nil
}

func (p *parameters) setEncryption(value string) error {
	for _, known := range p.encryption.Values() {
		if strings.EqualFold(value, string(known)) {
			p.encryption = known
			return nil
		}
	}
	return errors.New("write AES256, aws:kms or aws:kms:dsse")
}

func (p *parameters) setKMSKey(value string) error {
	if value == "" { // S3 would silently encrypt with its default key
		return errors.New("write the ID, alias or ARN of a KMS key")
	}
	p.kmsKey = value
	return nil
}

func (p *parameters) setRetryTokens(value string) error {
	tokens, err := strconv.ParseInt(value, 10, 32)
	if err != nil {
		return errors.New("write a number such as 500, or 0 for no limit")
	}
	p.retryTokens = tokens
	return nil
}

func (r *role) setARN(value string) error {
	if !strings.HasPrefix(value, "arn:") {
		return errors.New("write arn:aws:iam::ACCOUNT:role/NAME")
	}
	r.arn = value
	return nil
}

func (r *role) setDuration(value string) error {
	duration, err := time.ParseDuration(value)
	if err != nil {
		return errors.New("write a duration such as 1h")
	}
	r.duration = duration
	return nil
}
