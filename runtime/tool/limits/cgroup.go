//go:build go1.27

package limits

import (
	"os"
	"path"
	"strconv"
	"strings"
)

// A counter is a number in a file: the whole text, or what follows the key at the start of a line.
type counter struct{ file, key string }

// value returns the number. It reports false if there is none, as for "max".
func (c counter) value() (int64, bool) {
	text, _ := os.ReadFile(c.file) // then there is no number
	return numberIn(string(text), c.key)
}

func numberIn(text, key string) (int64, bool) {
	for line := range strings.SplitSeq(text, "\n") {
		if fields := strings.Fields(strings.TrimPrefix(line, key+" ")); len(fields) > 0 && (key == "" || strings.HasPrefix(line, key+" ")) {
			n, err := strconv.ParseInt(fields[0], 10, 64)
			return n, err == nil
		}
	}
	return 0, false
}

func sum(counters []counter) (total int64) {
	for _, c := range counters {
		n, _ := c.value()
		total += n
	}
	return total
}

// A controller names the files of a resource in a control group. See the kernel's
// admin-guide/cgroup-v2.rst and admin-guide/cgroup-v1.
type controller struct {
	limits []counter
	usage  string
	cache  []string // keys of memory.stat for the part of the usage that Linux reclaims
	hits   counter
}

var (
	memoryV1 = controller{
		[]counter{{"memory.limit_in_bytes", ""}, {"memory.stat", "hierarchical_memory_limit"}}, // also of hidden ancestors
		"memory.usage_in_bytes", []string{"total_active_file", "total_inactive_file"}, counter{"memory.oom_control", "oom_kill"},
	}
	memoryV2 = controller{
		[]counter{{"memory.max", ""}, {"memory.high", ""}}, // beyond the latter a run is so slow that it seems to hang
		"memory.current", []string{"active_file", "inactive_file"}, counter{"memory.events", "oom_kill"},
	}
	// hardMemory is the limit of version 2 at which Linux kills.
	hardMemory = controller{
		[]counter{{"memory.max", ""}},
		"memory.current", []string{"active_file", "inactive_file", "slab_reclaimable"}, memoryV2.hits,
	}
	pids = controller{[]counter{{"pids.max", ""}}, "pids.current", nil, counter{"pids.events", "max"}}
)

// A group is a control group with a limit on a resource.
type group struct {
	*controller
	dir   string
	limit int64
}

func (g group) free() int64 {
	used, _ := counter{file: g.dir + "/" + g.usage}.value()
	if g.cache != nil {
		stat, _ := os.ReadFile(g.dir + "/memory.stat") // then nothing counts as cache
		for _, key := range g.cache {
			n, _ := numberIn(string(stat), key)
			used -= n
		}
	}
	return g.limit - min(used, g.limit)
}

// read returns the limits of this process. Root precedes all file names, for tests.
func read(root string) *Limits {
	l := &Limits{proc: root + "/proc"}
	l.nproc = l.userLimit()
	memory := &memoryV1
	dirs := l.groups(root, "memory")
	if dirs == nil {
		memory, dirs = &memoryV2, l.groups(root, "")
	}
	// A kill counts in the group of its victim.
	if l.memory = memory.limited(dirs); l.memory != nil {
		l.kills = []counter{memory.hitsIn(dirs[0])}
		l.fatal, l.throttles, l.pressure = l.fatalGroups(dirs), throttlesOf(l.memory), dirs[0]+"/memory.pressure"
	}
	if dirs = l.groups(root, "pids"); dirs == nil {
		dirs = l.groups(root, "")
	}
	// A refusal counts in the group of the caller or in that of the limit, depending on the kernel.
	// Those of wider groups would include the refusals of strangers.
	if l.tasks = pids.limited(dirs); l.tasks != nil {
		l.forks = []counter{pids.hitsIn(dirs[0]), pids.hitsIn(l.tasks[0].dir)}
	}
	return l
}

func (c *controller) hitsIn(dir string) counter { return counter{dir + "/" + c.hits.file, c.hits.key} }

// limited returns the groups that have a limit.
func (c *controller) limited(dirs []string) (groups []group) {
	const huge = 1 << 62 // version 1 has no word for none
	for _, dir := range dirs {
		g := group{c, dir, None}
		for _, limit := range c.limits {
			if n, ok := (counter{dir + "/" + limit.file, limit.key}).value(); ok {
				g.limit = min(g.limit, n)
			}
		}
		if g.limit < huge {
			groups = append(groups, g)
		}
	}
	return groups
}

// groups returns the directories of this process's group and its visible ancestors, in the
// hierarchy of version 1 that has a controller, or for "" in that of version 2.
func (l *Limits) groups(root, controller string) (dirs []string) {
	own := ""
	for _, line := range l.lines("self/cgroup") {
		if f := strings.SplitN(line, ":", 3); len(f) == 3 && listed(f[1], controller) {
			own = f[2]
		}
	}
	if own == "" || strings.HasPrefix(own, "/..") { // the latter is outside the namespace
		return nil
	}
	for _, line := range l.lines("self/mountinfo") {
		// ID PARENT DEVICE ROOT POINT OPTIONS [TAG...] - TYPE SOURCE OPTIONS
		f := strings.Fields(line)
		if len(f) < 10 {
			continue
		}
		kind, options := f[len(f)-3], f[len(f)-1]
		if controller == "" && kind != "cgroup2" || controller != "" && (kind != "cgroup" || !listed(options, controller)) {
			continue
		}
		// A container may see only its part of the hierarchy.
		top, point := strings.TrimSuffix(unescape(f[3]), "/"), root+unescape(f[4])
		if !strings.HasPrefix(own+"/", top+"/") {
			continue
		}
		dirs = nil // a later mount hides an earlier one
		for below := path.Clean("/" + own[len(top):]); below != "/"; below = path.Dir(below) {
			dirs = append(dirs, point+below)
		}
		dirs = append(dirs, point)
	}
	return dirs
}

// lines returns those of a file of procfs, or none.
func (l *Limits) lines(name string) []string {
	text, _ := os.ReadFile(l.proc + "/" + name)
	return strings.Split(string(text), "\n")
}

func listed(list, word string) bool { return strings.Contains(","+list+",", ","+word+",") }

// unescape decodes a path of mountinfo.
func unescape(s string) string {
	return strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`).Replace(s)
}
