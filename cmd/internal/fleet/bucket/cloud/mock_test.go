package cloud

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// A request is what a server has received: its headers and form values by their names,
// its "url" without the query, and the "key" and "region" of its signature.
type request map[string]string

// A mockAWS answers for S3 and STS, and records the requests. Every object holds "data".
// The object "corrupt" has a wrong checksum, and requests for the object "busy" fail.
type mockAWS struct {
	mu       sync.Mutex
	requests map[string][]request // by method; only STS gets a POST

	hasIssued atomic.Bool // credentials of the role "vanishing"
}

const profiles = `[profile other]
region = eu-north-1
aws_access_key_id = profile-key
aws_secret_access_key = profile-secret

[profile role]
source_profile = other
role_arn = ` + testRole + `
role_session_name = night
external_id = tenant
duration_seconds = 7200
`

// startMock puts a new mock behind the proxy, and replaces the user's settings for AWS.
// Each element of env is a further NAME=VALUE.
func startMock(t *testing.T, env ...string) *mockAWS {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"config": profiles, "bundle": proxy.bundle(), "token": "web-token"} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, variable := range os.Environ() {
		name, _, _ := strings.Cut(variable, "=")
		if strings.HasPrefix(name, "AWS_") {
			t.Setenv(name, "")
		}
	}
	defaults := []string{
		"AWS_ACCESS_KEY_ID=env-key", "AWS_SECRET_ACCESS_KEY=env-secret", "AWS_REGION=us-west-2",
		"AWS_CONFIG_FILE=config", "AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull, "AWS_CA_BUNDLE=bundle",
		"AWS_EC2_METADATA_DISABLED=true",
	}
	for _, variable := range append(defaults, env...) {
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv(name, value)
	}
	m := &mockAWS{requests: map[string][]request{}}
	proxy.mock.Store(m)
	return m
}

const roleResponse = `<%[1]sResponse><%[1]sResult><Credentials>
<AccessKeyId>role-key</AccessKeyId><SecretAccessKey>role-secret</SecretAccessKey>
<SessionToken>role-token</SessionToken><Expiration>2200-01-01T00:00:00Z</Expiration>
</Credentials></%[1]sResult></%[1]sResponse>`

const listResponse = `<ListBucketResult><Contents><Key>%sk</Key></Contents>%s</ListBucketResult>`

// pageEnds say whether more pages follow, by the directory that is listed.
var pageEnds = map[string]string{
	"needless-token": "<IsTruncated>false</IsTruncated><NextContinuationToken>t</NextContinuationToken>",
	"missing-token":  "<IsTruncated>true</IsTruncated>",
}

func (m *mockAWS) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if err := r.ParseForm(); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	m.record(r)
	w.Header().Set("Connection", "close") // an idle connection would stop the clock of synctest
	switch {
	case strings.HasSuffix(r.Form.Get("RoleArn"), "/denied"):
		w.WriteHeader(http.StatusForbidden)
		io.WriteString(w, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>")
	case strings.HasSuffix(r.Form.Get("RoleArn"), "/vanishing") && m.hasIssued.Swap(true):
		w.WriteHeader(http.StatusNotFound) // without such a code, the SDK would keep the old credentials
		io.WriteString(w, "<ErrorResponse><Error><Code>InvalidIdentityToken</Code></Error></ErrorResponse>")
	case strings.HasSuffix(r.Form.Get("RoleArn"), "/vanishing"): // its credentials expire at once
		fmt.Fprintf(w, strings.Replace(roleResponse, "2200", "2000", 1), r.Form.Get("Action"))
	case r.Form.Has("list-type"):
		fmt.Fprintf(w, listResponse, r.Form.Get("prefix"), pageEnds[path.Base(r.Form.Get("prefix"))])
	case r.Method == http.MethodPost:
		fmt.Fprintf(w, roleResponse, r.Form.Get("Action"))
	case strings.HasSuffix(r.URL.Path, "/busy"):
		w.WriteHeader(http.StatusInternalServerError)
	case strings.HasSuffix(r.URL.Path, "/corrupt"):
		w.Header().Set("X-Amz-Checksum-Crc32", "AAAAAA==")
		io.WriteString(w, "data")
	case r.Method == http.MethodGet:
		io.WriteString(w, "data")
	default:
		io.Copy(io.Discard, r.Body)
	}
}

var signatureScope = regexp.MustCompile(`Credential=([^/]+)/\d+/([^/]+)/`)

func (m *mockAWS) record(r *http.Request) {
	scheme := "http://"
	if r.TLS != nil {
		scheme = "https://"
	}
	got := request{"url": scheme + r.Host + r.URL.Path}
	if scope := signatureScope.FindStringSubmatch(r.Header.Get("Authorization")); scope != nil {
		got["key"] = scope[1]
		got["region"] = scope[2]
	}
	for name := range r.Header {
		got[name] = r.Header.Get(name)
	}
	for name := range r.Form {
		got[name] = r.Form.Get(name)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.requests[r.Method] = append(m.requests[r.Method], got)
}

// expect checks that the mock has received count requests with a method, and that each has
// the values in want. An empty value in want means that the request must lack it.
func (m *mockAWS) expect(t *testing.T, count int, method string, want request) {
	t.Helper()
	m.mu.Lock()
	defer m.mu.Unlock()
	if got := len(m.requests[method]); got != count {
		t.Errorf("%d %s requests, want %d", got, method, count)
	}
	for _, got := range m.requests[method] {
		for name, value := range want {
			if got[name] != value {
				t.Errorf("%s: %s is %q, want %q", method, name, got[name], value)
			}
		}
	}
}
