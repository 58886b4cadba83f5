package deps

import (
	"fmt"
	"path"
	"strings"
	"testing"
)

func TestUtility(t *testing.T) {
	for path, want := range map[string]bool{
		"go.etcd.io/raft/v3/tracker": false, "github.com/hashicorp/memberlist": false, "go.etcd.io/bbolt": false,
		"github.com/lni/dragonboat/v4/internal/raft": false, "github.com/cockroachdb/pebble": false,
		"example.com/protocol": false, "go.etcd.io/etcd/client/v3": false,
		"gopkg.in/yaml.v3": true, "google.golang.org/grpc": true, "golang.org/x/net/http2": true, "go.uber.org/zap": true,
		"github.com/klauspost/compress/s2": true, "github.com/aws/aws-sdk-go-v2": true,
		"github.com/cockroachdb/errors/errbase": true, "github.com/cockroachdb/redact": true, "github.com/getsentry/sentry-go": true,
		"github.com/blevesearch/geo/s2": true,
	} {
		if utility.MatchString(path) != want {
			t.Errorf("%s: utility is %t", path, !want)
		}
	}
}

func TestWrapped(t *testing.T) {
	pkg := func(name string, imports ...string) listed {
		p := listed{ImportPath: name, Name: path.Base(name), DepOnly: name != "kv/main", Imports: imports}
		p.Module.Path, _, _ = strings.Cut(name, "/")
		return p
	}
	for imports, want := range map[string]string{
		"store yaml":   "{[wal store kv/main] [store] map[kv:true store:true] [kv]}",
		"store kv/api": "{[wal store kv/api kv/main] [] map[kv:true] [kv]}",
	} {
		all := []listed{pkg("wal"), pkg("store", "wal"), pkg("yaml"), pkg("kv/api"), pkg("kv/main", strings.Fields(imports)...)}
		if got := fmt.Sprint(systemOf(all)); got != want {
			t.Errorf("main imports %s: got %s, want %s", imports, got, want)
		}
	}
}
