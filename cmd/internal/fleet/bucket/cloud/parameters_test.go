package cloud

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
)

const (
	testStore    = "s3://runs/p?"
	testRole     = "arn:aws:iam::123456789012:role/fuzz"
	withRole     = "role=" + testRole
	withEndpoint = "endpoint=https://store.test"
	amazonURL    = "https://runs.s3.us-west-2.amazonaws.com/p/k"
	amazonPath   = "https://s3.us-west-2.amazonaws.com/runs/p/k"
)

// An exchange is a store's settings, and the requests with which it writes and reads the key k.
type exchange struct {
	query    string
	env      string // NAME=VALUE, separated by spaces
	put, get request
	sts      request // nil if no role is assumed
}

func testExchanges(t *testing.T, exchanges ...exchange) {
	for _, e := range exchanges {
		t.Run(e.query+" "+e.env, func(t *testing.T) {
			mock := startMock(t, strings.Fields(e.env)...)
			b := open(t, testStore+e.query)
			if err := b.Put(t.Context(), "k", []byte("data")); err != nil {
				t.Fatal(err)
			}
			if got, err := b.Get(t.Context(), "k", 4); err != nil || string(got) != "data" {
				t.Fatalf("Get = %q, %v", got, err)
			}
			mock.expect(t, 1, "PUT", e.put)
			mock.expect(t, 1, "GET", e.get)
			if e.sts == nil {
				mock.expect(t, 0, "POST", nil)
			} else {
				mock.expect(t, 1, "POST", e.sts)
			}
		})
	}
}

func TestAddress(t *testing.T) {
	for _, c := range []struct{ query, env, url string }{
		{"", "", amazonURL},
		{"awssdk=v1", "", amazonURL},
		{"awssdk=v2", "", amazonURL},
		{"region=eu-west-1", "", "https://runs.s3.eu-west-1.amazonaws.com/p/k"},
		{"use_path_style=true", "", amazonPath},
		{"s3ForcePathStyle=1", "", amazonPath},
		{"s3ForcePathStyle=false&use_path_style=true", "", amazonURL},
		{"use_path_style=false&s3ForcePathStyle=true", "", amazonPath},
		{"hostname_immutable=true", "", amazonURL},
		{"disable_https=true", "", "http://runs.s3.us-west-2.amazonaws.com/p/k"},
		{"dualstack=true", "", "https://runs.s3.dualstack.us-west-2.amazonaws.com/p/k"},
		{"fips=TRUE", "", "https://runs.s3-fips.us-west-2.amazonaws.com/p/k"},
		{"fips=true&dualstack=true", "", "https://runs.s3-fips.dualstack.us-west-2.amazonaws.com/p/k"},
		{"accelerate=true", "", "https://runs.s3-accelerate.amazonaws.com/p/k"},
		{"accelerate=true&dualstack=true", "", "https://runs.s3-accelerate.dualstack.amazonaws.com/p/k"},
		{"accelerate=false&dualstack=false&fips=false&disable_https=false&use_path_style=false", "", amazonURL},

		{withEndpoint, "", "https://runs.store.test/p/k"},
		{withEndpoint + "&use_path_style=true", "", "https://store.test/runs/p/k"},
		{withEndpoint + "&hostname_immutable=true", "", "https://store.test/runs/p/k"},
		{withEndpoint + "&hostname_immutable=false", "", "https://runs.store.test/p/k"},
		{withEndpoint + "&fips=true&dualstack=true", "", "https://runs.store.test/p/k"},
		{withEndpoint + "&disable_https=true", "", "http://runs.store.test/p/k"},
		{"endpoint=//store.test&disable_https=true", "", "http://runs.store.test/p/k"},
		{"endpoint=http://store.test:9000/base/&use_path_style=true", "", "http://store.test:9000/base/runs/p/k"},
		{"endpoint=https://s3.us-west-2.amazonaws.com&accelerate=true", "", "https://runs.s3-accelerate.amazonaws.com/p/k"},

		{"", "AWS_ENDPOINT_URL=https://env.test", "https://runs.env.test/p/k"},
		{"use_path_style=true", "AWS_ENDPOINT_URL_S3=https://env.test", "https://env.test/runs/p/k"},
		{withEndpoint, "AWS_ENDPOINT_URL_S3=https://env.test", "https://runs.store.test/p/k"},
		{withEndpoint, "AWS_USE_FIPS_ENDPOINT=true", "https://runs.store.test/p/k"},
		{"fips=false", "AWS_USE_FIPS_ENDPOINT=true", "https://runs.s3-fips.us-west-2.amazonaws.com/p/k"},

		// The first value counts, and an empty text is like none.
		{"use_path_style=true&use_path_style=bad&region=us-west-2&region=eu-west-1", "", amazonPath},
		{"region=&endpoint=&profile=&awssdk=", "", amazonURL},
		{"role_session_name=&role_external_id=&web_identity_token_file=&role_duration=0", "", amazonURL},
	} {
		want := request{"url": c.url}
		testExchanges(t, exchange{query: c.query, env: c.env, put: want, get: want})
	}
}

func TestIdentity(t *testing.T) {
	const noKeys = "AWS_ACCESS_KEY_ID= AWS_SECRET_ACCESS_KEY="
	asRole := request{"url": amazonURL, "key": "role-key", "X-Amz-Security-Token": "role-token"}
	testExchanges(t, []exchange{
		{put: request{"key": "env-key", "region": "us-west-2"}},
		{env: "AWS_SESSION_TOKEN=env-token", put: request{"X-Amz-Security-Token": "env-token"}},
		{env: noKeys + " AWS_PROFILE=other", put: request{"key": "profile-key"}},
		{query: withEndpoint + "&region=auto", put: request{"region": "auto"}},
		{query: "profile=other", put: request{"key": "profile-key", "region": "us-west-2"}},
		{query: "profile=other", env: "AWS_REGION=", put: request{"region": "eu-north-1"}},
		{query: "anonymous=true", put: request{"Authorization": ""}},
		{query: "anonymous=true&" + withEndpoint, env: noKeys, get: request{"Authorization": ""}},
		{query: "anonymous=false", put: request{"key": "env-key"}},
		{
			query: withRole,
			sts:   request{"Action": "AssumeRole", "RoleArn": testRole, "key": "env-key", "DurationSeconds": "900", "ExternalId": ""},
			put:   asRole,
			get:   asRole,
		},
		{
			query: withRole + "&role_session_name=night&role_external_id=tenant&role_duration=2h&anonymous=false",
			sts:   request{"RoleSessionName": "night", "ExternalId": "tenant", "DurationSeconds": "7200"},
			put:   asRole,
		},
		{
			query: withRole + "&profile=other&" + withEndpoint,
			env:   "AWS_REGION=",
			sts:   request{"url": "https://sts.eu-north-1.amazonaws.com/", "key": "profile-key"},
			put:   request{"url": "https://runs.store.test/p/k", "key": "role-key", "region": "eu-north-1"},
		},
		{query: withRole + "&fips=true&disable_https=true", sts: request{"url": "https://sts-fips.us-west-2.amazonaws.com/"}},
		{query: withRole, env: "AWS_ENDPOINT_URL_STS=https://sts.test", sts: request{"url": "https://sts.test/"}, put: asRole},
		{
			query: withRole + "&web_identity_token_file=token",
			env:   noKeys,
			sts:   request{"Action": "AssumeRoleWithWebIdentity", "RoleArn": testRole, "WebIdentityToken": "web-token", "DurationSeconds": ""},
			put:   asRole,
		},
		{
			query: withRole + "&web_identity_token_file=token&role_session_name=night&role_duration=1h",
			sts:   request{"RoleSessionName": "night", "DurationSeconds": "3600", "Authorization": ""},
			put:   asRole,
		},
		{
			env: noKeys + " AWS_WEB_IDENTITY_TOKEN_FILE=token AWS_ROLE_ARN=" + testRole,
			sts: request{"WebIdentityToken": "web-token"},
			put: asRole,
		},
	}...)
}

func TestEncryption(t *testing.T) {
	const (
		kind = "X-Amz-Server-Side-Encryption"
		key  = "X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id"
	)
	none := request{kind: "", key: ""}
	for query, want := range map[string]request{
		"":                                 none,
		"ssetype=aes256":                   {kind: "AES256", key: ""},
		"ssetype=aws:kms&kmskeyid=alias/a": {kind: "aws:kms", key: "alias/a"},
		"kmskeyid=a":                       {kind: "", key: "a"},
		"ssetype=aws:kms:dsse&kmskeyid=a&" + withEndpoint: {kind: "aws:kms:dsse", key: "a"},
	} {
		testExchanges(t, exchange{query: query, put: want, get: none})
	}
}

func TestRequestChecksum(t *testing.T) {
	sent := request{"X-Amz-Trailer": "x-amz-checksum-crc32"}
	none := request{"X-Amz-Trailer": "", "X-Amz-Checksum-Crc32": ""}
	testExchanges(t, []exchange{
		{put: sent},
		{query: "request_checksum_calculation=when_required", put: none},
		{env: "AWS_REQUEST_CHECKSUM_CALCULATION=when_required", put: none},
		{query: "request_checksum_calculation=WHEN_SUPPORTED", env: "AWS_REQUEST_CHECKSUM_CALCULATION=when_required", put: sent},
		{query: withEndpoint, put: none},
		{query: withEndpoint + "&request_checksum_calculation=when_supported", put: sent},
		{query: withEndpoint, env: "AWS_REQUEST_CHECKSUM_CALCULATION=when_supported", put: sent},
	}...)
}

func TestResponseChecksum(t *testing.T) {
	startMock(t)
	for query, validated := range map[string]bool{
		"": false,
		"response_checksum_validation=when_required":  false,
		"response_checksum_validation=when_supported": true,
	} {
		_, err := open(t, testStore+query).Get(t.Context(), "corrupt", 4)
		if !validated && err != nil {
			t.Errorf("%q: %v", query, err)
		}
		if validated && !mentions(err, "checksum") {
			t.Errorf("%q: %v, want a wrong checksum", query, err)
		}
	}
}

func TestRetries(t *testing.T) {
	testAttempts(t, 3, "")
	testAttempts(t, 3, "rate_limiter_capacity=0")
	testAttempts(t, 3, "rate_limiter_capacity=-1")
	testAttempts(t, 3, "rate_limiter_capacity=1000")
	testAttempts(t, 1, "rate_limiter_capacity=1") // a retry costs several tokens
}

// testAttempts checks how often a write is sent to a server that keeps failing.
func testAttempts(t *testing.T, want int, query string, env ...string) {
	t.Run(query, func(t *testing.T) {
		mock := startMock(t, env...)
		synctest.Test(t, func(t *testing.T) { // skips the pauses between attempts
			b := open(t, testStore+"endpoint=http://store.test&"+query)
			err := b.Put(t.Context(), "busy", []byte("data"))
			if err == nil || errors.Is(err, bucket.ErrRefused) {
				t.Errorf("Put: %v, want an outage", err)
			}
		})
		mock.expect(t, want, "PUT", request{"Content-Length": "4"})
	})
}

func mentions(err error, text string) bool {
	return err != nil && strings.Contains(err.Error(), text)
}

// typedParameters are the parameters that do not accept every text.
var typedParameters = []string{
	"accelerate", "anonymous", "disable_https", "dualstack", "fips", "hostname_immutable", "s3ForcePathStyle", "use_path_style",
	"rate_limiter_capacity", "request_checksum_calculation", "response_checksum_validation", "role", "role_duration", "ssetype",
}

func TestBadParameters(t *testing.T) {
	startMock(t)
	check := func(query, want string) {
		t.Helper()
		_, err := Open(t.Context(), testStore+query)
		if !mentions(err, want) || mentions(err, "hunter2") {
			t.Errorf("%s: %v; want %q, and no secret", query, err, want)
		}
	}
	for _, name := range typedParameters {
		want := strings.TrimPrefix(name, "rate_limiter_")
		check(name+"=bad", want)
		check(name+"=", want)
	}
	check("kmskeyid=", "kmskeyid")
	check("rate_limiter_capacity=2147483648", "capacity")
	check("profile=missing", "profile")
	for _, name := range []string{"prefix", "key", "Region"} {
		check(name+"=hunter2", `unknown query parameter "`+name+`"`)
	}
	for _, name := range []string{"role_session_name", "role_external_id", "web_identity_token_file"} {
		check(name+"=hunter2", name) // without a role
	}
	check("role_duration=1h", "role_duration")
	check(withRole+"&anonymous=true", "anonymous")
	check(withRole+"&web_identity_token_file=token&role_external_id=hunter2", "role_external_id")
	check(withRole+"&web_identity_token_file=missing", "no credentials")
	check(withRole+"/denied&role_external_id=hunter2", "AccessDenied")
	t.Setenv("AWS_REGION", "")
	check(withRole, "region")
}
