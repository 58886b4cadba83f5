package cloud

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
)

const (
	testStore    = "s3://runs/p?"
	testRole     = "arn:aws:iam::123456789012:role/fuzz"
	noKeys       = "AWS_ACCESS_KEY_ID= AWS_SECRET_ACCESS_KEY="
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

// testAttempts checks how often a write is sent to a server that keeps failing.
func testAttempts(t *testing.T, want int, env ...string) {
	t.Run(strings.Join(env, " "), func(t *testing.T) {
		mock := startMock(t, env...)
		synctest.Test(t, func(t *testing.T) { // skips the pauses between attempts
			b := open(t, testStore+"endpoint=http://store.test")
			err := b.Put(t.Context(), "busy", []byte("data"))
			if err == nil || errors.Is(err, bucket.ErrRefused) {
				t.Errorf("Put: %v, want an outage", err)
			}
		})
		mock.expect(t, want, "PUT", request{"Content-Length": "4"})
	})
}

func TestRetries(t *testing.T) {
	testAttempts(t, 3)
	testAttempts(t, 2, "AWS_MAX_ATTEMPTS=2")
}

func TestAddress(t *testing.T) {
	for _, c := range []struct{ query, env, url string }{
		{"", "", amazonURL},
		{"use_path_style=true", "", amazonPath},
		{"accelerate=true", "", "https://runs.s3-accelerate.amazonaws.com/p/k"},
		{"accelerate=false&use_path_style=false", "", amazonURL},
		{"", "AWS_REGION=eu-west-1", "https://runs.s3.eu-west-1.amazonaws.com/p/k"},
		{"region=eu-west-2", "AWS_REGION=eu-west-1", "https://runs.s3.eu-west-2.amazonaws.com/p/k"},
		{"", "AWS_USE_DUALSTACK_ENDPOINT=true", "https://runs.s3.dualstack.us-west-2.amazonaws.com/p/k"},
		{"", "AWS_USE_FIPS_ENDPOINT=true", "https://runs.s3-fips.us-west-2.amazonaws.com/p/k"},

		{withEndpoint, "", "https://runs.store.test/p/k"},
		{withEndpoint + "&use_path_style=true", "", "https://store.test/runs/p/k"},
		{"endpoint=http://store.test:9000/base/&use_path_style=true", "", "http://store.test:9000/base/runs/p/k"},
		{"", "AWS_ENDPOINT_URL=https://env.test", "https://runs.env.test/p/k"},
		{"use_path_style=true", "AWS_ENDPOINT_URL_S3=https://env.test", "https://env.test/runs/p/k"},
		{withEndpoint, "AWS_ENDPOINT_URL_S3=https://env.test", "https://runs.store.test/p/k"},
		{withEndpoint, "AWS_USE_FIPS_ENDPOINT=true AWS_USE_DUALSTACK_ENDPOINT=true", "https://runs.store.test/p/k"},

		// The first value counts, and an empty endpoint is like none.
		{"use_path_style=true&use_path_style=bad&endpoint=", "", amazonPath},
	} {
		want := request{"url": c.url}
		testExchanges(t, exchange{query: c.query, env: c.env, put: want, get: want})
	}
}

func TestIdentity(t *testing.T) {
	asRole := request{"url": amazonURL, "key": "role-key", "X-Amz-Security-Token": "role-token"}
	testExchanges(t, []exchange{
		{put: request{"key": "env-key", "region": "us-west-2"}},
		{env: "AWS_SESSION_TOKEN=env-token", put: request{"X-Amz-Security-Token": "env-token"}},
		{env: noKeys + " AWS_PROFILE=other AWS_REGION=", put: request{"key": "profile-key", "region": "eu-north-1"}},
		{query: withEndpoint, env: "AWS_REGION=auto", put: request{"region": "auto"}},
		{query: "anonymous=true", put: request{"Authorization": ""}},
		{query: "anonymous=true&" + withEndpoint, env: noKeys, get: request{"Authorization": ""}},
		{query: "anonymous=false", put: request{"key": "env-key"}},
		{
			env: noKeys + " AWS_PROFILE=role",
			sts: request{"RoleArn": testRole, "RoleSessionName": "night", "ExternalId": "tenant", "DurationSeconds": "7200"},
			put: asRole,
		},
		{
			env: noKeys + " AWS_WEB_IDENTITY_TOKEN_FILE=token AWS_ROLE_ARN=" + testRole,
			sts: request{"WebIdentityToken": "web-token"},
			put: asRole,
		},
	}...)
}

func TestRequestChecksum(t *testing.T) {
	sent := request{"X-Amz-Trailer": "x-amz-checksum-crc32"}
	none := request{"X-Amz-Trailer": "", "X-Amz-Checksum-Crc32": ""}
	testExchanges(t, []exchange{
		{put: sent},
		{env: "AWS_REQUEST_CHECKSUM_CALCULATION=when_required", put: none},
		{query: withEndpoint, put: none},
		{query: withEndpoint, env: "AWS_REQUEST_CHECKSUM_CALCULATION=when_supported", put: sent},
	}...)
}

func TestResponseChecksum(t *testing.T) {
	for _, c := range []struct {
		query, mode string
		validated   bool
	}{{"", "", true}, {"", "when_required", false}, {withEndpoint, "", false}, {withEndpoint, "when_supported", true}} {
		startMock(t, "AWS_RESPONSE_CHECKSUM_VALIDATION="+c.mode)
		_, err := open(t, testStore+c.query).Get(t.Context(), "corrupt", 4)
		if c.validated && !mentions(err, "checksum") || !c.validated && err != nil {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func mentions(err error, text string) bool {
	return err != nil && strings.Contains(err.Error(), text)
}

func TestErrorsSayWhatToWrite(t *testing.T) {
	check := func(url, want string, env ...string) {
		t.Helper()
		startMock(t, env...)
		if _, err := Open(t.Context(), url); !mentions(err, want) || mentions(err, "hunter2") {
			t.Errorf("%s %s: %v; want %q, and no secret", url, env, err, want)
		}
	}
	for _, name := range []string{"accelerate", "anonymous", "use_path_style", "ssetype", "endpoint"} {
		check(testStore+name+"=hunter2", name+" (write ")
	}
	for name, advice := range replacements {
		check(testStore+name+"=hunter2", fmt.Sprintf("%q (%s)", name, advice))
	}
	check("s3://runs/hunter2%ff", "not UTF-8 (write ")
	check(testStore+"endpoint=hunter2:9000", "endpoint (write https://HOST")
	check(testStore+"endpoint=//hunter2", "endpoint (write https://HOST")
	check(testStore+"pathstyle=hunter2", "use_path_style")
	check(testStore+"kmskeyid=", "kmskeyid (write ")
	check(testStore+"accelerate=true&"+withEndpoint, "remove accelerate or endpoint")
	check(testStore, "AWS_REGION", "AWS_REGION=")
	check(testStore, "missing", "AWS_PROFILE=missing")
	webIdentity := append(strings.Fields(noKeys), "AWS_ROLE_ARN="+testRole+"/denied")
	check(testStore, "no credentials", append(webIdentity, "AWS_WEB_IDENTITY_TOKEN_FILE=missing")...)
	check(testStore, "AccessDenied", append(webIdentity, "AWS_WEB_IDENTITY_TOKEN_FILE=token")...)
}

func TestParametersAreDocumented(t *testing.T) {
	const page = "../../../../../docs/reference/fleet.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.SplitSeq(strings.Replace(knownParameters, " or ", ", ", 1), ", ") {
		if !strings.Contains(string(text), "`"+name+"`") {
			t.Errorf("%s lacks the parameter %s", page, name)
		}
	}
}
