//go:build linux

package kernel

import (
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

func TestSealHost(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o077))
	run(t, "names and user", func(t *testing.T, k *Kernel) {
		const module = abi.SourceRoot + "example.com/kv"
		k.sealHost(module+"/harness", "/run")
		defer func() { k.files.tree.seal = seal{} }()
		for name, want := range map[string]string{
			module + "/harness":   "/run/package/.",
			module + "/harness/x": "/run/package/x",
			module + "/y":         "/run/package/../y",
			"/etc/hosts":          "/etc/hosts",
		} {
			check(t, name, k.files.tree.host(name), want)
		}
		check(t, "user", must[int](t)(call(k, syscall.SYS_GETUID)), sealedID)
		check(t, "umask", syscall.Umask(0o077), sealedUmask)
	})
}
