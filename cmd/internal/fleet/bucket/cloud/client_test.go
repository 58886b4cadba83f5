package cloud

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
)

// In the adaptive mode, a server that has asked for fewer requests gets the later ones with pauses.
func TestRetryMode(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		w.WriteHeader(http.StatusServiceUnavailable)
		io.WriteString(w, "<Error><Code>SlowDown</Code></Error>")
	}))
	defer server.Close()
	for mode, wantsPauses := range map[string]bool{"": false, "standard": false, "adaptive": true} {
		t.Run(mode, func(t *testing.T) {
			startMock(t, "AWS_RETRY_MODE="+mode, "AWS_MAX_ATTEMPTS=1")
			b := open(t, testStore+"use_path_style=true&endpoint="+server.URL)
			if err := b.Put(t.Context(), "k", []byte("data")); !mentions(err, "SlowDown") {
				t.Fatalf("got %v, want the server's error", err)
			}
			// With a context that has ended, a request that has to wait gets an error instead.
			ended, cancel := context.WithCancel(t.Context())
			cancel()
			retryer := b.(*s3Bucket).client.Options().Retryer.(aws.RetryerV2)
			pauses := false
			for range 100 {
				_, err := retryer.GetAttemptToken(ended)
				pauses = pauses || err != nil
			}
			if pauses != wantsPauses {
				t.Errorf("later requests have to wait: %v, want %v", pauses, wantsPauses)
			}
		})
	}
}
