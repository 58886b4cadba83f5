// Package host reads the simulated /proc and /sys with the libraries that servers use.
package host

import (
	"fmt"
	"net"
	"runtime"
	"testing"

	"github.com/prometheus/procfs"
	"github.com/prometheus/procfs/blockdevice"
	"github.com/shirou/gopsutil/v4/cpu"
	"github.com/shirou/gopsutil/v4/disk"
	"github.com/shirou/gopsutil/v4/load"
	"github.com/shirou/gopsutil/v4/mem"
	psnet "github.com/shirou/gopsutil/v4/net"
	"github.com/shirou/gopsutil/v4/process"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func equal(t *testing.T, what string, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func TestProcfs(t *testing.T) {
	fs := must(procfs.NewDefaultFS())
	self := must(fs.Self())
	equal(t, "resident", must(self.Stat()).ResidentMemory(), 50<<20)
	equal(t, "status", must(self.NewStatus()).VmRSS, 50<<20)
	equal(t, "smaps", must(self.ProcSMapsRollup()).Rss, 50<<20)
	equal(t, "limit", must(self.Limits()).OpenFiles, 1<<20)
	equal(t, "read", must(self.IO()).RChar, 0)
	equal(t, "octets", *must(self.Netstat()).InOctets, 0)
	equal(t, "cgroup", must(self.Cgroups())[0].Path, "/")
	equal(t, "root", must(self.MountInfo())[0].FSType, "ext4")
	equal(t, "processes", len(must(fs.AllProcs())), 1)
	equal(t, "processors", len(must(fs.Stat()).CPU), runtime.NumCPU())
	equal(t, "cpuinfo", len(must(fs.CPUInfo())), runtime.NumCPU())
	equal(t, "memory", *must(fs.Meminfo()).MemTotalBytes, 8<<30)
	equal(t, "interfaces", len(must(fs.NetDev())), 2)
	equal(t, "routes", len(must(fs.NetRoute())), 1)
	equal(t, "disk", must(must(blockdevice.NewDefaultFS()).ProcDiskstats())[0].DeviceName, "dm-0")

	before := must(self.FileDescriptorsLen())
	defer must(net.Listen("tcp4", "127.0.0.1:80")).Close()
	defer must(net.Listen("unix", "@name")).Close()
	equal(t, "new descriptors", must(self.FileDescriptorsLen())-before, 2)
	equal(t, "listener", must(fs.NetTCP())[0].LocalAddr, "127.0.0.1")
	equal(t, "unix socket", must(fs.NetUNIX()).Rows[0].Path, "@name")
}

func TestGopsutil(t *testing.T) {
	equal(t, "memory", must(mem.VirtualMemory()).Available, 4<<30)
	equal(t, "swap", must(mem.SwapMemory()).Total, 0)
	equal(t, "processors", []int{must(cpu.Counts(true)), must(cpu.Counts(false)), len(must(cpu.Info())), len(must(cpu.Times(true)))}, "[4 4 4 4]")
	equal(t, "load", must(load.Avg()).Load1, 0)
	equal(t, "mounts", must(disk.Partitions(false))[0].Mountpoint, "/")
	equal(t, "interfaces", len(must(psnet.IOCounters(true))), 2)

	self := must(process.NewProcess(1000))
	equal(t, "resident", must(self.MemoryInfo()).RSS, 50<<20)
	equal(t, "threads", must(self.NumThreads()), 1)
	equal(t, "parent", must(self.Ppid()), 999)
	equal(t, "its name", must(must(self.Parent()).Name()), "sh")
	defer must(net.Listen("tcp6", "[::1]:80")).Close()
	equal(t, "listener", must(self.Connections())[0].Laddr, psnet.Addr{IP: "::1", Port: 80})
}
