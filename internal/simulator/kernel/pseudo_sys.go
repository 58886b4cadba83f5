//go:build linux

package kernel

import "slices"

const (
	cgroupDir = "/sys/fs/cgroup"
	cpuDir    = "/sys/devices/system/cpu"
)

// fixedSysFiles are the files of /sys that all machines have. The program is in a control group
// of version 2 without limits.
var fixedSysFiles = []pseudoFile{
	{name: cgroupDir + "/cgroup.controllers", text: "cpuset cpu memory pids\n"},
	{name: cgroupDir + "/cgroup.procs", generate: func(k *Kernel) string { return decimal(k.pid) + "\n" }},
	{name: cgroupDir + "/cpu.max", text: "max 100000\n"},
	{name: cgroupDir + "/cpu.pressure", text: noPressure},
	{name: cgroupDir + "/cpu.stat", text: "usage_usec 0\nuser_usec 0\nsystem_usec 0\nnr_periods 0\nnr_throttled 0\nthrottled_usec 0\n"},
	{name: cgroupDir + "/cpu.weight", text: "100\n"},
	{name: cgroupDir + "/cpuset.cpus", text: "\n"},
	{name: cgroupDir + "/cpuset.cpus.effective", text: processorList},
	{name: cgroupDir + "/io.pressure", text: noPressure},
	{name: cgroupDir + "/memory.current", generate: figure(residentSize)},
	{name: cgroupDir + "/memory.high", text: "max\n"},
	{name: cgroupDir + "/memory.max", text: "max\n"},
	{name: cgroupDir + "/memory.pressure", text: noPressure},
	{name: cgroupDir + "/memory.stat", generate: memoryStat},
	{name: cgroupDir + "/memory.swap.current", text: "0\n"},
	{name: cgroupDir + "/memory.swap.max", text: "max\n"},
	{name: cgroupDir + "/pids.current", text: "1\n"},
	{name: cgroupDir + "/pids.max", text: "max\n"},

	{name: cpuDir + "/isolated", text: "\n"},
	{name: cpuDir + "/kernel_max", text: "63\n"},
	{name: cpuDir + "/offline", text: "\n"},
	{name: cpuDir + "/online", text: processorList},
	{name: cpuDir + "/possible", text: processorList},
	{name: cpuDir + "/present", text: processorList},
	{name: "/sys/devices/system/node/online", text: "0\n"},
	{name: "/sys/devices/system/node/node0/cpulist", text: processorList},

	{name: "/sys/kernel/mm/transparent_hugepage/defrag", text: "always defer defer+madvise [madvise] never\n"},
	{name: "/sys/kernel/mm/transparent_hugepage/enabled", text: "always [madvise] never\n"},
	{name: "/sys/kernel/mm/transparent_hugepage/hpage_pmd_size", text: "2097152\n"},
}

func memoryStat(*Kernel) string {
	anon := decimal(residentSize)
	return "anon " + anon + "\nfile 0\ninactive_anon 0\nactive_anon " + anon + "\ninactive_file 0\nactive_file 0\n"
}

// sysFiles are those, and the files of the machine's processors, volumes and network interfaces.
func (k *Kernel) sysFiles() []pseudoFile {
	all := slices.Clone(fixedSysFiles)
	add := func(dir string, files [][2]string) {
		for _, f := range files {
			all = append(all, pseudoFile{name: dir + "/" + f[0], text: f[1] + "\n"})
		}
	}
	for i := range processors {
		n := decimal(i)
		add(cpuDir+"/cpu"+n, [][2]string{
			{"online", "1"}, {"topology/core_id", n}, {"topology/physical_package_id", "0"},
			{"topology/core_cpus_list", n}, {"topology/thread_siblings_list", n},
		})
	}
	for _, v := range k.files.volumes {
		for _, dir := range []string{"/sys/block/" + v.name(), "/sys/class/block/" + v.name(), "/sys/dev/block/" + v.number()} {
			add(dir, [][2]string{
				{"dev", v.number()}, {"size", decimal(int(v.size / sectorSize))}, {"stat", zeros(diskCounters)},
				{"queue/logical_block_size", decimal(sectorSize)}, {"queue/physical_block_size", decimal(sectorSize)},
				{"queue/nr_requests", "256"}, {"queue/rotational", "0"},
			})
		}
	}
	for i, f := range k.interfaces() {
		address := ""
		for _, b := range f.hardware {
			address += ":" + hex(uint64(b), 2)
		}
		add("/sys/class/net/"+f.name, [][2]string{
			{"address", address[1:]}, {"ifindex", decimal(1 + i)}, {"mtu", decimal(int(f.mtu))}, {"operstate", "up"},
		})
	}
	return all
}
