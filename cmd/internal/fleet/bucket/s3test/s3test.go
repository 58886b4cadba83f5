// Package s3test runs an S3 server on the loopback interface, for tests. Its listings
// have pages of two entries.
package s3test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
)

// The bucket of a server, and the credentials that it takes.
const (
	Bucket    = "campaigns"
	AccessKey = "test-access-key"
	SecretKey = "test-secret-key"
)

// A Server is an S3 server with one bucket.
type Server struct {
	Down  atomic.Bool  // it cuts every connection
	Pages atomic.Int64 // requests for a page other than the first

	// Reject, if set, sees each request first. It returns an error code and its status, or "".
	Reject atomic.Pointer[func(*http.Request) (code string, status int)]

	endpoint string
	s3       http.Handler
}

// Start starts a server that runs until the test ends.
func Start(t testing.TB) *Server {
	backend := s3mem.New()
	if err := backend.CreateBucket(Bucket); err != nil {
		t.Fatal(err)
	}
	s := &Server{s3: gofakes3.New(backend).Server()}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	s.endpoint = server.URL
	return s
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.Down.Load() {
		panic(http.ErrAbortHandler)
	}
	if signature := r.Header.Get("Authorization"); !strings.Contains(signature, "Credential="+AccessKey+"/") {
		w.WriteHeader(http.StatusForbidden)
		fmt.Fprintf(w, "<Error><Code>InvalidAccessKeyId</Code><Message>unknown key in %s</Message></Error>", signature)
		return
	}
	if reject := s.Reject.Load(); reject != nil {
		if code, status := (*reject)(r); code != "" {
			w.WriteHeader(status)
			fmt.Fprintf(w, "<Error><Code>%s</Code><Message>rejected</Message></Error>", code)
			return
		}
	}
	if query := r.URL.Query(); query.Has("list-type") {
		if query.Has("continuation-token") {
			s.Pages.Add(1)
		}
		query.Set("max-keys", "2")
		r.URL.RawQuery = query.Encode()
	}
	s.s3.ServeHTTP(w, r)
}

// URL returns the URL of a prefix in the bucket.
func (s *Server) URL(prefix string) string {
	return "s3://" + Bucket + "/" + prefix + "?endpoint=" + s.endpoint + "&use_path_style=true"
}

// Env returns the environment with which the AWS SDK talks to this server and to no other host.
func (s *Server) Env() []string {
	env := []string{
		"AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey, "AWS_REGION=us-east-1",
		"AWS_ENDPOINT_URL=" + s.endpoint, "AWS_EC2_METADATA_DISABLED=true",
		"AWS_CONFIG_FILE=" + os.DevNull, "AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull,
	}
	var cleared []string
	for _, v := range os.Environ() {
		if name, _, _ := strings.Cut(v, "="); strings.HasPrefix(name, "AWS_") {
			cleared = append(cleared, name+"=")
		}
	}
	return append(cleared, env...)
}

// Setenv sets Env for the rest of the test.
func (s *Server) Setenv(t testing.TB) {
	for _, v := range s.Env() {
		name, value, _ := strings.Cut(v, "=")
		t.Setenv(name, value)
	}
}
