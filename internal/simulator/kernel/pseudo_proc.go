//go:build linux

package kernel

import (
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// procFiles are the simulated files of /proc. The figures are those of hostcalls.go. Nothing is
// measured: the machine is idle, and its counters are zero. Programs shed load by such figures.
var procFiles = slices.Concat(ancestorFiles(initPID, 0, "init"), ancestorFiles(parentPID, initPID, "sh"), archFiles, []pseudoFile{
	{name: "/proc/sys/net/core/somaxconn", text: "4096\n"}, // the longest backlog

	{name: "/proc/1000", kind: syscall.S_IFDIR},
	{name: "/proc/cgroups", text: "#subsys_name\thierarchy\tnum_cgroups\tenabled\ncpuset\t0\t1\t1\ncpu\t0\t1\t1\nmemory\t0\t1\t1\npids\t0\t1\t1\n"},
	{name: "/proc/cmdline", text: "root=/dev/dm-0 rw\n"},
	{name: "/proc/cpuinfo", generate: cpuinfo},
	{name: "/proc/diskstats", generate: diskstats},
	{name: "/proc/filesystems", text: "nodev\tsysfs\nnodev\tproc\nnodev\tcgroup2\n\text4\n"},
	{name: "/proc/loadavg", text: "0.00 0.00 0.00 1/100 1000\n"},
	{name: "/proc/meminfo", generate: meminfo},
	{name: "/proc/mounts", generate: mounts},
	{name: "/proc/partitions", generate: partitions},
	{name: "/proc/pressure/cpu", text: noPressure},
	{name: "/proc/pressure/io", text: noPressure},
	{name: "/proc/pressure/memory", text: noPressure},
	{name: "/proc/stat", generate: procStat},
	{name: "/proc/swaps", text: "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"},
	{name: "/proc/uptime", generate: uptime},
	{name: "/proc/version", text: "Linux version " + kernelRelease + " (ijongo@ijongo) (gcc) " + kernelVersion + "\n"},
	{name: "/proc/vmstat", text: "nr_free_pages 1048576\npgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0\noom_kill 0\n"},

	{name: "/proc/self", kind: syscall.S_IFLNK, text: "1000"},
	{name: "/proc/self/cgroup", text: "0::/\n"},
	{name: "/proc/self/cmdline", generate: func(*Kernel) string { return readFile("/proc/self/cmdline") }}, // as os.Args
	{name: "/proc/self/comm", text: "program\n"},
	{name: "/proc/self/cpuset", text: "/\n"}, // generators of IDs hash it
	{name: "/proc/self/cwd", kind: syscall.S_IFLNK, real: true},
	{name: "/proc/self/exe", kind: syscall.S_IFLNK, real: true},
	{name: "/proc/self/fd", kind: syscall.S_IFDIR},
	{name: "/proc/self/io", text: "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n"},
	{name: "/proc/self/limits", generate: func(k *Kernel) string { return k.limits.text() }},
	{name: "/proc/self/mountinfo", generate: mountinfo},
	{name: "/proc/self/mounts", generate: mounts},
	{name: "/proc/self/net", kind: syscall.S_IFDIR},
	{name: "/proc/self/oom_score", text: "0\n"},
	{name: "/proc/self/oom_score_adj", text: "0\n"},
	{name: "/proc/self/root", kind: syscall.S_IFLNK, real: true},
	{name: "/proc/self/schedstat", text: "0 0 0\n"},
	{name: "/proc/self/smaps", generate: smaps},
	{name: "/proc/self/smaps_rollup", generate: smaps},
	{name: "/proc/self/stat", generate: selfStat},
	{name: "/proc/self/statm", generate: statm},
	{name: "/proc/self/status", generate: selfStatus},
	{name: "/proc/self/task/1000", kind: syscall.S_IFDIR},

	{name: "/proc/net/dev", generate: netDev},
	{name: "/proc/net/netstat", text: "TcpExt: ListenOverflows ListenDrops\nTcpExt: 0 0\nIpExt: InOctets OutOctets\nIpExt: 0 0\n"},
	{name: "/proc/net/route", generate: netRoute},
	{name: "/proc/net/snmp", text: "Ip: Forwarding DefaultTTL InReceives OutRequests\nIp: 2 64 0 0\n" +
		"Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens InSegs OutSegs RetransSegs\nTcp: 1 200 120000 -1 0 0 0 0 0\n" +
		"Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors\nUdp: 0 0 0 0 0 0\n"},
	{name: "/proc/net/tcp", generate: func(k *Kernel) string { return k.socketTable(syscall.AF_INET, syscall.SOCK_STREAM) }},
	{name: "/proc/net/tcp6", generate: func(k *Kernel) string { return k.socketTable(syscall.AF_INET6, syscall.SOCK_STREAM) }},
	{name: "/proc/net/udp", generate: func(k *Kernel) string { return k.socketTable(syscall.AF_INET, syscall.SOCK_DGRAM) }},
	{name: "/proc/net/udp6", generate: func(k *Kernel) string { return k.socketTable(syscall.AF_INET6, syscall.SOCK_DGRAM) }},
	{name: "/proc/net/unix", generate: unixTable},

	{name: "/proc/sys/fs/file-max", text: "9223372036854775807\n"},
	{name: "/proc/sys/fs/file-nr", text: "1024\t0\t9223372036854775807\n"},
	{name: "/proc/sys/fs/inotify/max_queued_events", generate: figure(maxQueuedEvents)},
	{name: "/proc/sys/fs/nr_open", generate: figure(mostDescriptors)},
	{name: "/proc/sys/fs/pipe-max-size", generate: figure(maxPipeSize)},
	{name: "/proc/sys/kernel/hostname", generate: func(k *Kernel) string { return k.name + "\n" }},
	{name: "/proc/sys/kernel/osrelease", text: kernelRelease + "\n"},
	{name: "/proc/sys/kernel/ostype", text: "Linux\n"},
	{name: "/proc/sys/kernel/pid_max", text: "4194304\n"},
	{name: "/proc/sys/kernel/random/boot_id", generate: bootID},
	{name: "/proc/sys/kernel/random/entropy_avail", text: "256\n"},
	{name: "/proc/sys/kernel/random/uuid", generate: func(k *Kernel) string { return uuid(programRandom(k), programRandom(k)) }},
	{name: "/proc/sys/kernel/threads-max", generate: figure(maxThreads)},
	{name: "/proc/sys/kernel/version", text: kernelVersion + "\n"},
	{name: "/proc/sys/net/core/rmem_max", generate: figure(mostBuffer)},
	{name: "/proc/sys/net/core/wmem_max", generate: figure(mostBuffer)},
	{name: "/proc/sys/net/ipv4/ip_local_port_range", generate: portRange},
	{name: "/proc/sys/vm/max_map_count", text: "1048576\n"},
	{name: "/proc/sys/vm/overcommit_memory", text: "0\n"},
	{name: "/proc/sys/vm/swappiness", text: "60\n"},
})

// ancestorFiles are the files of an ancestor of the program. It has no others.
func ancestorFiles(pid, parent int, name string) []pseudoFile {
	id, dir := decimal(pid), "/proc/"+decimal(pid)
	return []pseudoFile{
		{name: dir + "/cgroup", text: "0::/\n"},
		{name: dir + "/cmdline", text: name + "\x00"},
		{name: dir + "/comm", text: name + "\n"},
		{name: dir + "/stat", text: id + " (" + name + ") S " + decimal(parent) + " " + id + " " + id + " 0 -1" + zeros(9) + " 20 0 1" + zeros(32) + "\n"},
		{name: dir + "/statm", text: "0" + zeros(6) + "\n"},
		{name: dir + "/status", generate: func(k *Kernel) string { return k.statusHead(pid, parent, name, "S (sleeping)") + "Threads:\t1\n" }},
	}
}

const noPressure = "some avg10=0.00 avg60=0.00 avg300=0.00 total=0\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=0\n"

// figure generates a file that has one number.
func figure(n int) func(*Kernel) string {
	return func(*Kernel) string { return decimal(n) + "\n" }
}

func zeros(n int) string { return strings.Repeat(" 0", n) }

// hex writes a number with so many digits at least.
func hex(n uint64, digits int) string {
	s := strconv.FormatUint(n, 16)
	return strings.Repeat("0", max(0, digits-len(s))) + s
}

// A quantity is a line such as those of meminfo.
type quantity struct {
	name  string
	bytes int
}

func kilobytes(lines ...quantity) (text string) {
	for _, q := range lines {
		text += pad(q.name+":", 16) + decimal(q.bytes>>10) + " kB\n"
	}
	return text
}

func meminfo(*Kernel) string {
	const used = totalMemory - freeMemory
	return kilobytes([]quantity{
		{"MemTotal", totalMemory}, {"MemFree", freeMemory}, {"MemAvailable", freeMemory}, {"Buffers", 0}, {"Cached", 0},
		{"SwapCached", 0}, {"Active", used}, {"Inactive", 0}, {"Active(anon)", used}, {"Inactive(anon)", 0},
		{"Active(file)", 0}, {"Inactive(file)", 0}, {"SwapTotal", 0}, {"SwapFree", 0}, {"Dirty", 0}, {"Writeback", 0},
		{"AnonPages", used}, {"Mapped", 0}, {"Shmem", 0}, {"Slab", 0}, {"SReclaimable", 0}, {"SUnreclaim", 0},
		{"CommitLimit", totalMemory / 2}, {"Committed_AS", used}, {"Hugepagesize", 2 << 20},
	}...)
}

func cpuinfo(*Kernel) (text string) {
	for i := range processors {
		text += "processor\t: " + decimal(i) + "\n"
		if runtime.GOARCH == "arm64" {
			text += "BogoMIPS\t: 50.00\nFeatures\t: fp asimd\nCPU implementer\t: 0x41\nCPU architecture: 8\n" +
				"CPU variant\t: 0x0\nCPU part\t: 0xd0c\nCPU revision\t: 1\n\n"
			continue
		}
		text += "vendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\nmodel name\t: Simulated CPU\nstepping\t: 1\n" +
			"cpu MHz\t\t: 3000.000\ncache size\t: 8192 KB\nphysical id\t: 0\nsiblings\t: " + decimal(processors) +
			"\ncore id\t\t: " + decimal(i) + "\ncpu cores\t: " + decimal(processors) +
			"\nflags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 syscall lm\nbogomips\t: 6000.00\n\n"
	}
	return text
}

func procStat(k *Kernel) string {
	idle := k.ticks()
	text := "cpu  0 0 0 " + decimal(processors*idle) + zeros(6) + "\n"
	for i := range processors {
		text += "cpu" + decimal(i) + " 0 0 0 " + decimal(idle) + zeros(6) + "\n"
	}
	return text + "intr 0\nctxt 0\nbtime " + decimal(int(k.net.Start.Add(time.Duration(k.booted)).Unix())) +
		"\nprocesses 1000\nprocs_running 1\nprocs_blocked 0\nsoftirq" + zeros(11) + "\n"
}

func uptime(k *Kernel) string {
	seconds := func(ticks int) string { return decimal(ticks/100) + "." + decimal(100 + ticks%100)[1:] }
	up := k.ticks()
	return seconds(up) + " " + seconds(processors*up) + "\n"
}

func selfStat(k *Kernel) string {
	pid := decimal(k.pid)
	return pid + " (program) R 999 " + pid + " " + pid + " 0 -1 4194304 0 0 0 0 0 0 0 0 20 0 1 0 1 " +
		decimal(virtualSize) + " " + decimal(residentSize/syscall.Getpagesize()) + zeros(28) + "\n"
}

func statm(*Kernel) string {
	size, resident := decimal(virtualSize/syscall.Getpagesize()), decimal(residentSize/syscall.Getpagesize())
	return size + " " + resident + " 0 0 0 " + size + " 0\n"
}

// statusHead is the beginning of /proc/PID/status. All processes are those of one user.
func (k *Kernel) statusHead(pid, parent int, name, state string) string {
	ids := func(real, effective uintptr) string {
		return decimal(k.id(real)) + strings.Repeat("\t"+decimal(k.id(effective)), 3)
	}
	id := decimal(pid)
	return "Name:\t" + name + "\nState:\t" + state + "\nTgid:\t" + id + "\nPid:\t" + id + "\nPPid:\t" + decimal(parent) + "\nTracerPid:\t0\nUid:\t" +
		ids(syscall.SYS_GETUID, syscall.SYS_GETEUID) + "\nGid:\t" + ids(syscall.SYS_GETGID, syscall.SYS_GETEGID) + "\nNSpid:\t" + id + "\n"
}

func selfStatus(k *Kernel) string {
	return k.statusHead(k.pid, parentPID, "program", "R (running)") +
		strings.ReplaceAll(kilobytes([]quantity{
			{"VmPeak", virtualSize}, {"VmSize", virtualSize}, {"VmLck", 0}, {"VmHWM", residentSize}, {"VmRSS", residentSize},
			{"RssAnon", residentSize}, {"RssFile", 0}, {"RssShmem", 0}, {"VmData", virtualSize}, {"VmSwap", 0},
		}...), ":", ":\t") +
		"Threads:\t1\nCapEff:\t0000000000000000\nCpus_allowed:\tf\nCpus_allowed_list:\t" + processorList +
		"Mems_allowed_list:\t0\nvoluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n"
}

// smaps has all memory in one mapping.
func smaps(*Kernel) string {
	const heap = 0xc000000000
	return hex(heap, 0) + "-" + hex(heap+virtualSize, 0) + " rw-p 00000000 00:00 0\n" + kilobytes([]quantity{
		{"Size", virtualSize}, {"Rss", residentSize}, {"Pss", residentSize}, {"Shared_Clean", 0}, {"Shared_Dirty", 0}, {"Private_Clean", 0},
		{"Private_Dirty", residentSize}, {"Referenced", residentSize}, {"Anonymous", residentSize}, {"Swap", 0}, {"SwapPss", 0},
	}...)
}

// mountEscapes are the characters that a table of mounts writes in octal.
var mountEscapes = [...][2]string{{`\`, `\134`}, {" ", `\040`}, {"\t", `\011`}, {"\n", `\012`}}

// eachMount joins a line for each file system.
func (k *Kernel) eachMount(line func(id int, number, dir, kind, source string) string) (text string) {
	volumes := k.files.volumes
	for i, v := range volumes {
		dir := or(v.dir, "/")
		for _, e := range mountEscapes {
			dir = strings.ReplaceAll(dir, e[0], e[1])
		}
		text += line(1+i, v.number(), dir, "ext4", "/dev/"+v.name())
	}
	for i, m := range pseudoMounts {
		text += line(1+len(volumes)+i, "0:"+decimal(int(m.minor)), m.dir, m.kind, m.kind)
	}
	return text
}

func mounts(k *Kernel) string {
	return k.eachMount(func(_ int, _, dir, kind, source string) string {
		return source + " " + dir + " " + kind + " rw,relatime 0 0\n"
	})
}

func mountinfo(k *Kernel) string {
	return k.eachMount(func(id int, number, dir, kind, source string) string {
		return decimal(id) + " 1 " + number + " / " + dir + " rw,relatime - " + kind + " " + source + " rw\n"
	})
}

// diskCounters is how many Linux has for each block device.
const diskCounters = 17

func diskstats(k *Kernel) (text string) {
	for _, v := range k.files.volumes {
		text += " " + decimal(diskMajor) + " " + decimal(v.minor) + " " + v.name() + zeros(diskCounters) + "\n"
	}
	return text
}

func partitions(k *Kernel) string {
	text := "major minor  #blocks  name\n\n"
	for _, v := range k.files.volumes {
		text += " " + decimal(diskMajor) + " " + decimal(v.minor) + " " + decimal(int(v.size>>10)) + " " + v.name() + "\n"
	}
	return text
}

// uuid is one of version 4.
func uuid(high, low uint64) string {
	s := hex(high&^0xf000|0x4000, 16) + hex(low>>2|1<<63, 16)
	return s[:8] + "-" + s[8:12] + "-" + s[12:16] + "-" + s[16:20] + "-" + s[20:] + "\n"
}
