//go:build linux

package kernel

import (
	"strings"
	"syscall"
	"testing"
)

func TestRefusedOptions(t *testing.T) {
	run(t, "each", func(t *testing.T, k *Kernel) {
		told := ""
		k.net.Refuse = func(what string) { told = what }
		for _, r := range refusedOptions {
			kind := syscall.SOCK_DGRAM
			if r.level == syscall.IPPROTO_TCP {
				kind = syscall.SOCK_STREAM
			}
			fd := must[int](t)(k.Socket(syscall.AF_INET, kind))
			check(t, r.called+" off", k.SetOption(fd, r.level, r.name, r.off), nil)
			check(t, r.called+" on", k.SetOption(fd, r.level, r.name, 1), syscall.ENOPROTOOPT)
			check(t, told, strings.HasPrefix(told, "socket option "+r.called+" (called at "), true)
		}
		fd := must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		check(t, "MSG_MORE", errorOf(call(k, syscall.SYS_SENDTO, fd, []byte("x"), 1, syscall.MSG_MORE)), syscall.EOPNOTSUPP)
	})
}
