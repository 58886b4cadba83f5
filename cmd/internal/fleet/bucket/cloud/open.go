package cloud

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
)

const forms = "write file:///DIR or s3://BUCKET/PREFIX"

// Open opens a bucket. Its errors do not repeat the URL, which may hold a secret by mistake.
func Open(ctx context.Context, rawURL string) (bucket.Bucket, error) {
	u, err := url.Parse(rawURL)
	if err != nil || !bucket.IsURL(rawURL) {
		return nil, errors.New("the store is not a URL (" + forms + ")")
	}
	query, err := url.ParseQuery(u.RawQuery)
	switch {
	case err != nil:
		return nil, errors.New("the parameters of the store's URL are malformed (write ?NAME=VALUE&NAME=VALUE)")
	case u.User != nil || strings.Contains(query.Get("endpoint"), "@"):
		return nil, errors.New("the store's URL has a user or password (set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY instead)")
	case u.Fragment != "":
		return nil, errors.New("the store's URL has a # (write %23 if it is part of a name)")
	case u.Scheme == "s3":
		return openS3(ctx, u, query)
	case u.Scheme != "file":
		return nil, fmt.Errorf("no driver for %s:// (%s)", u.Scheme, forms)
	case u.Host != "" && u.Host != "localhost" || u.Path == "" || len(query) > 0:
		return nil, errors.New("a file URL has an absolute path and nothing else (write file:///DIR, with three slashes)")
	}
	return bucket.Dir(filepath.Clean(u.Path)), nil
}

// secretVariables are the environment variables in which the SDK looks for secrets.
var secretVariables = []string{
	"AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY", "AWS_SESSION_TOKEN",
	"AWS_CONTAINER_AUTHORIZATION_TOKEN",
}

// HideSecrets removes credentials from the environment, so that the code under test does
// not inherit them and cannot print them into a campaign. Open buckets keep theirs.
func HideSecrets() (err error) {
	for _, name := range secretVariables {
		err = errors.Join(err, os.Unsetenv(name))
	}
	return err
}
