package kubernetes

import (
	_ "embed"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"go.etcd.io/etcd/server/v3/etcdmain"
)

const server = "http://api:8080"

//go:embed crds.yaml
var crds string

// controlPlane adds etcd and an API server, and installs the CRDs.
func controlPlane(c *cluster.Cluster) {
	c.Machine("etcd", func() {
		etcdmain.Main([]string{"etcd", "--log-level=error", "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://etcd:2379"})
	})
	c.Program("api", "github.com/ijongo/ijongo/examples/kubernetes/apiserver")
	c.Faults = cluster.DefaultFaults &^ cluster.Disk           // only etcd has files
	c.FaultsOn("etcd", cluster.Pause|cluster.Cut|cluster.Slow) // and it is not under test
	c.Startup = 8 * time.Second                                // creation is slow while a CRD is under five seconds old
	c.Recovery = 3 * time.Minute                               // an informer backs off for up to a minute
	c.LongestOutage = 30 * time.Second
	c.MayExitOn("api")           // if it starts without etcd
	c.Forbid("Observed a panic") // one that is recovered
	for crd := range strings.SplitSeq(crds, "---\n") {
		c.Setup(func() error { return install(crd) })
	}
}

func install(crd string) error {
	web := http.Client{Timeout: 3 * time.Second}
	r, err := web.Post(server+"/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "application/yaml", strings.NewReader(crd))
	if err != nil {
		return err
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if r.StatusCode != http.StatusCreated && r.StatusCode != http.StatusConflict {
		return fmt.Errorf("%s: %s", r.Status, body)
	}
	return err
}
