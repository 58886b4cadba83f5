package gocode

import "testing"

func TestUtility(t *testing.T) {
	for path, want := range map[string]bool{
		"go.etcd.io/raft/v3/tracker": false, "github.com/hashicorp/memberlist": false, "go.etcd.io/bbolt": false,
		"github.com/lni/dragonboat/v4/internal/raft": false, "github.com/cockroachdb/pebble": false,
		"example.com/protocol": false, "go.etcd.io/etcd/client/v3": false,
		"gopkg.in/yaml.v3": true, "google.golang.org/grpc": true, "golang.org/x/net/http2": true, "go.uber.org/zap": true,
		"github.com/klauspost/compress/s2": true, "github.com/aws/aws-sdk-go-v2": true,
		"github.com/cockroachdb/errors/errbase": true, "github.com/cockroachdb/redact": true, "github.com/getsentry/sentry-go": true,
		"github.com/blevesearch/geo/s2": true, "k8s.io/klog/v2": true, "github.com/travisjeffery/commitlog": false,
	} {
		if IsUtility(path) != want {
			t.Errorf("%s: utility is %t", path, !want)
		}
	}
}
