package etcd

import (
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// TestEarlyCompactor shows everything/found/early-compactor.scenario in plain Go. If this fails, etcd was fixed.
func TestEarlyCompactor(t *testing.T) {
	if retention := os.Getenv("RETENTION"); retention != "" {
		restartBesideSilentPeer(t, retention)
		return
	}
	restart := func(retention string) ([]byte, error) {
		self, err := os.Executable()
		must(t, err)
		child := exec.Command(self, "-test.run=^TestEarlyCompactor$")
		child.Dir, child.Env = t.TempDir(), append(os.Environ(), "RETENTION="+retention)
		return child.CombinedOutput()
	}
	if out, err := restart("1h"); err != nil {
		t.Errorf("with a long retention: %v\n%s", err, out)
	}
	if out, err := restart("1s"); err == nil || !strings.Contains(string(out), "v3compactor.(*Periodic).Run") {
		t.Errorf("with a short retention, the compactor does not panic: %v\n%s", err, out)
	}
}

func restartBesideSilentPeer(t *testing.T, retention string) {
	peer, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer peer.Close()
	config := configAlone("data")
	config.StrictReconfigCheck = false
	c, stop := startAlone(t, config)
	_, err = c.MemberAddAsLearner(t.Context(), []string{"http://" + peer.Addr().String()})
	must(t, err)
	stop()

	config.AutoCompactionRetention = retention
	must(t, config.ServerFeatureGate.(interface{ Set(string) error }).Set("InitialCorruptCheck=true"))
	_, stop = startAlone(t, config)
	stop()
}
