package cloud

import (
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/s3test"
)

// rejecting returns a server that answers the matching requests with an error.
func rejecting(t *testing.T, status int, code string, matches func(*http.Request) bool) *s3test.Server {
	server := s3test.Start(t)
	server.Setenv(t)
	t.Setenv("AWS_MAX_ATTEMPTS", "1")
	reject := func(r *http.Request) (string, int) {
		if matches(r) {
			return code, status
		}
		return "", 0
	}
	server.Reject.Store(&reject)
	return server
}

func method(name string) func(*http.Request) bool {
	return func(r *http.Request) bool { return r.Method == name }
}

func hasChecksum(r *http.Request) bool {
	return r.Header.Get("X-Amz-Trailer")+r.Header.Get("X-Amz-Checksum-Crc32") != ""
}

func TestServersOfOtherMakers(t *testing.T) {
	for name, c := range map[string]struct {
		status  int
		code    string
		matches func(*http.Request) bool
	}{
		"no checksums": {400, "XAmzContentSHA256Mismatch", hasChecksum},
		"rewritten header": {403, "SignatureDoesNotMatch", func(r *http.Request) bool {
			return strings.Contains(r.Header.Get("Authorization"), "accept-encoding") || r.Header.Get("Accept-Encoding") != "identity"
		}},
		"no conditions":      {501, "NotImplemented", func(r *http.Request) bool { return r.Header.Get("If-None-Match") != "" }},
		"invalid conditions": {400, "InvalidArgument", func(r *http.Request) bool { return r.Header.Get("If-None-Match") != "" }},
	} {
		url := rejecting(t, c.status, c.code, c.matches).URL("p")
		for _, url := range []string{url, "s3://" + s3test.Bucket + "/q?use_path_style=true"} { // with AWS_ENDPOINT_URL
			b := open(t, url)
			if err := errors.Join(bucket.Check(t.Context(), b, "d/probe"), b.Create(t.Context(), "claim", []byte("1"))); err != nil {
				t.Errorf("%s, %s: %v", name, url, err)
			}
		}
	}
}

func TestErrorsNameTheirRemedy(t *testing.T) {
	listing := func(r *http.Request) bool { return r.URL.Query().Has("list-type") }
	for _, c := range []struct {
		status  int
		code    string
		matches func(*http.Request) bool
		want    error // nil for an outage
		remedy  string
	}{
		{400, "XAmzContentSHA256Mismatch", hasChecksum, bucket.ErrRefused, "AWS_REQUEST_CHECKSUM_CALCULATION=when_required"},
		{400, "AuthorizationHeaderMalformed", method("PUT"), bucket.ErrRefused, "AWS_REGION"},
		{400, "Unheard", method("PUT"), bucket.ErrRefused, "endpoint"},
		{404, "NotFound", method("PUT"), bucket.ErrRefused, "endpoint"},
		{405, "MethodNotAllowed", method("PUT"), bucket.ErrRefused, "endpoint"},
		{501, "NotImplemented", listing, bucket.ErrRefused, "endpoint"},
		{403, "AccessDenied", method("PUT"), bucket.ErrRefused, "grant s3:PutObject"},
		{403, "AccessDenied", method("GET"), bucket.ErrRefused, "grant s3:GetObject"},
		{403, "AccessDenied", listing, bucket.ErrRefused, "grant s3:ListBucket"},
		{403, "AccessDenied", method("DELETE"), bucket.ErrRefused, "grant s3:DeleteObject"},
		{404, "NoSuchKey", method("GET"), bucket.ErrRefused, "every completed write"},
		{403, "QuotaExceeded", method("PUT"), bucket.ErrFull, ""},
		{507, "XMinioStorageFull", method("PUT"), bucket.ErrFull, ""},
		{400, "RequestTimeout", method("PUT"), nil, ""},
		{409, "ConditionalRequestConflict", method("PUT"), nil, ""},
		{429, "TooManyRequests", method("PUT"), nil, ""},
		{503, "SlowDown", method("PUT"), nil, ""},
	} {
		url := rejecting(t, c.status, c.code, c.matches).URL("p")
		t.Setenv("AWS_REQUEST_CHECKSUM_CALCULATION", "when_supported")
		err := bucket.Check(t.Context(), open(t, url), "d/probe")
		if err == nil || !strings.Contains(err.Error(), c.remedy) ||
			errors.Is(err, bucket.ErrRefused) != (c.want == bucket.ErrRefused) || errors.Is(err, bucket.ErrFull) != (c.want == bucket.ErrFull) {
			t.Errorf("%d %s: %v; want %v and %q", c.status, c.code, err, c.want, c.remedy)
		}
	}
}

func TestMistakesWithTLS(t *testing.T) {
	plain := rejecting(t, 0, "", method(""))
	unknown := httptest.NewUnstartedServer(plain)
	unknown.Config.ErrorLog = log.New(io.Discard, "", 0)
	unknown.StartTLS()
	defer unknown.Close()
	for url, remedy := range map[string]string{
		strings.Replace(plain.URL("p"), "http:", "https:", 1):                    "write http://",
		"s3://" + s3test.Bucket + "?use_path_style=true&endpoint=" + unknown.URL: "AWS_CA_BUNDLE",
	} {
		if _, err := open(t, url).List(t.Context(), "d"); !errors.Is(err, bucket.ErrRefused) || !strings.Contains(err.Error(), remedy) {
			t.Errorf("%s: %v; want a refusal with %q", url, err, remedy)
		}
	}
}
