// Package container writes the command that runs ijongo in a Linux container, for a host that
// has no simulator.
//
// The container starts as root and then takes the user's ID. Ctrl-C works as usual, and the volume ijongo-UID keeps
// ijongo and the build cache. The container gets:
//
//   - the modules and the workspace that the command works on, the module cache, and each output that the command
//     names;
//   - read-only, their repository, the directories that replace modules, and each file that the command reads;
//   - the user's Go settings, and by name the variables that ijongo or those modules read;
//   - the AWS_ variables and, read-only, ~/.aws, if the command names a bucket.
//
// It gets neither the whole home directory nor system directories such as /etc. Docker may reorder the lines of
// standard output and standard error.
package container

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An Invocation is a command of ijongo on a host.
type Invocation struct {
	GOOS     string
	UID      int      // of the user, or -1 on Windows
	GID      int      // of the user's group
	Mounts   []string // absolute paths that the command may change; some may be in others
	ReadOnly []string // the same for those that it only reads
	Git      bool     // one of them is a git repository
	Dir      string   // the working directory, in one of them
	Install  string   // the shell command that installs ijongo
	Go       string   // the tag of the golang image, such as 1.27
	Args     []string // after "ijongo"

	NewDirs, NewFiles []string // the mounts that do not exist yet; Docker would make directories that belong to root

	Exists func(name string) bool // reports whether there is such a file

	Settings map[string]string // the variables of the go command that the user has changed
	ModCache string            // the host's module cache, which is one of the mounts, or ""

	Variables []string // names that the container looks up in the shell, because their values may be secret
	AWSDir    string   // the user's .aws directory if the command needs it, or ""
}

// passed are the settings that say where modules come from and how they are built. The others describe the host.
var passed = []string{"GOPRIVATE", "GOPROXY", "GONOPROXY", "GOSUMDB", "GONOSUMDB", "GOINSECURE", "GOVCS", "GOFLAGS", "GOWORK", "GOEXPERIMENT", "GOFIPS140", "CGO_ENABLED"}

// secret matches a value that may have credentials: in the user, the query or the path of a URL, or for the linker.
var secret = regexp.MustCompile(`[@?]|-X[ =]|://[^/,|]+/[^,|]`)

// uiFlag matches the flag that needs a terminal.
var uiFlag = regexp.MustCompile(`^--?ui(=(?i:1|t|true))?$`)

// Command returns a line for a POSIX shell, or on Windows for PowerShell.
func (in Invocation) Command() string {
	install := in.Install
	if in.Settings["GOFLAGS"] != "" { // a flag such as -mod=vendor is meant for the user's module
		install = "(unset GOFLAGS; " + install + ")"
	}
	// Each version is installed once. A shell heeds Ctrl-C at once only if it waits with the command wait.
	const script = "export GOBIN=%s/bin/%08x; PATH=$GOBIN:$PATH; ijongo version >/dev/null 2>&1 || { %s & wait $!; } && exec ijongo "
	install = fmt.Sprintf(script, home, crc32.ChecksumIEEE([]byte(in.Go+in.Install)), install)
	if in.GOOS != "windows" {
		// Under the same name, so that the paths in arguments and in the output hold on both sides.
		return in.start(quote.Shell) + quote.Shell(append(append(in.docker(func(dir string) string { return dir }), install+`"$@"`, "ijongo"), in.Args...)...)
	}
	args := ordered.Map(in.Args, in.translate)
	// Windows PowerShell drops double quotes from arguments, so these are part of the script.
	return in.start(powerShell) + powerShell(append(in.docker(in.translate), install+quote.Shell(args...))...)
}

// start returns the beginning of the line, with the settings. One that may be secret is left for the
// shell to look up, which both shells write alike.
func (in Invocation) start(quoted func(...string) string) string {
	line := in.prepare(quoted) + "docker run --rm --init "
	if slices.ContainsFunc(in.Args, uiFlag.MatchString) {
		line += "-it "
	}
	for _, name := range passed {
		if value := in.Settings[name]; secret.MatchString(value) {
			line += `-e "` + name + "=$(go env " + name + `)" `
		} else if value != "" {
			if name == "GOWORK" && in.GOOS == "windows" {
				value = in.translate(value)
			}
			line += quoted("-e", name+"="+value) + " "
		}
	}
	for _, name := range in.Variables {
		if !slices.Contains(passed, name) {
			line += quoted("-e", name) + " "
		}
	}
	return line
}

// prepare returns the commands that make the missing mounts, each with the operator that leads to the next.
func (in Invocation) prepare(quoted func(...string) string) (line string) {
	for _, name := range in.outermost() {
		isFile := slices.Contains(in.NewFiles, name)
		switch {
		case !isFile && !slices.Contains(in.NewDirs, name):
		case in.GOOS == "windows" && isFile:
			line += quoted("New-Item", "-ErrorAction", "Ignore", name) + "; "
		case in.GOOS == "windows":
			line += quoted("mkdir", "-Force", name) + "; "
		case isFile:
			line += quoted("touch", name) + " && "
		default:
			line += quoted("mkdir", "-p", name) + " && "
		}
	}
	return line
}

// home is the GOPATH of the golang image. Every user may write to it, and so to a new volume in its place.
const home = "/go"

// docker returns the other words before the script. A volume for each user keeps ijongo and the caches. inside returns
// the name of a directory in the container.
func (in Invocation) docker(inside func(dir string) string) []string {
	volume := "ijongo"
	// /tmp may be mounted from the host, which is slow on a Mac.
	words := []string{"--tmpfs", "/dev/shm:exec,size=2g", "-e", "TMPDIR=/var/tmp", "-e", "HOME=" + home}
	command := []string{"sh", "-c"}
	if in.UID > 0 {
		volume += fmt.Sprint("-", in.UID)
		// Unlike --user, this makes the user own the root directory. For anyone else, the storage driver fuse-overlayfs
		// is asked about every absolute path, which costs a cluster a third of its runs. It stays read-only,
		// because results that are written there would be lost.
		const asUser = `chown %d / && chmod 555 / && exec setpriv --reuid=%[1]d --regid=%d --clear-groups sh -c "$@"`
		command = append(command, fmt.Sprintf(asUser, in.UID, in.GID), "sh")
	}
	if in.ModCache != "" { // it has the private modules, for which the container has no credentials
		words = append(words, "-e", "GOMODCACHE="+inside(in.ModCache))
	}
	if in.AWSDir != "" {
		words = append(words, in.mount(in.AWSDir, home+"/.aws", true)...)
	}
	words = append(words, "-v", volume+":"+home)
	for _, dir := range in.outermost() {
		words = append(words, in.mount(dir, inside(dir), !slices.Contains(in.Mounts, dir))...)
	}
	if in.Git { // git refuses a repository that belongs to another user, as a mounted one may
		words = append(words, "-e", "GIT_CONFIG_COUNT=1", "-e", "GIT_CONFIG_KEY_0=safe.directory", "-e", "GIT_CONFIG_VALUE_0=*")
	}
	return append(append(words, "-w", inside(in.Dir), "golang:"+in.Go), command...)
}

// mount returns the flag that mounts a path of the host. The value of -v cannot have a colon other than that of a
// drive, and the value of --mount is a line of CSV.
func (in Invocation) mount(source, target string, readOnly bool) []string {
	escape := strings.NewReplacer(`"`, `""`).Replace
	flag, value, option := "-v", source+":"+target, ":ro"
	if in.GOOS != "windows" && strings.Contains(source, ":") {
		flag, value, option = "--mount", `type=bind,"source=`+escape(source)+`","target=`+escape(target)+`"`, ",readonly"
	}
	if readOnly {
		value += option
	}
	return []string{flag, value}
}

// outermost returns the sorted mounts that no other makes needless. A writable one may be in one that is read-only.
func (in Invocation) outermost() (dirs []string) {
	for _, dir := range slices.Sorted(slices.Values(slices.Concat(in.Mounts, in.ReadOnly))) {
		covers := func(outer string) bool {
			allowsAsMuch := slices.Contains(in.Mounts, outer) || !slices.Contains(in.Mounts, dir)
			return allowsAsMuch && in.shared(outer, dir) == len(in.elements(outer))
		}
		if !slices.ContainsFunc(dirs, covers) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// elements splits a path of the host.
func (in Invocation) elements(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return r == '/' || r == '\\' && in.GOOS == "windows" })
}

// shared returns how many elements two paths have in common at their beginning.
func (in Invocation) shared(a, b string) (n int) {
	x, y := in.elements(a), in.elements(b)
	for n < min(len(x), len(y)) && (x[n] == y[n] || in.GOOS == "windows" && strings.EqualFold(x[n], y[n])) {
		n++
	}
	return n
}

// mountPoint is where the container has the Windows directory that contains all mounts. The mounts keep their
// places below it, so that relative paths between them hold.
const mountPoint = "/src"

// translate returns an argument as Linux needs it, if it or the value of its flag is a path.
// Other backslashes stay: they may be those of a regular expression.
func (in Invocation) translate(arg string) string {
	if flag, value, ok := strings.Cut(arg, "="); ok && strings.HasPrefix(flag, "-") {
		return flag + "=" + in.translate(value)
	}
	common, mounted := len(in.elements(in.Dir)), false
	for _, dir := range slices.Concat(in.Mounts, in.ReadOnly) {
		common = min(common, in.shared(in.Dir, dir))
		mounted = mounted || in.shared(arg, dir) == len(in.elements(dir))
	}
	switch {
	case mounted:
		return strings.ReplaceAll(path.Join(mountPoint, path.Join(in.elements(arg)[common:]...)), ":", "") // of a drive
	case strings.HasPrefix(arg, `.\`), strings.HasPrefix(arg, `..\`), in.Exists(arg):
		return strings.ReplaceAll(arg, `\`, "/")
	}
	return arg
}

// powerShell is [quote.Shell] for PowerShell, to which typographic quotes are quotes too.
func powerShell(words ...string) string {
	escape := strings.NewReplacer("'", "''", "‘", "‘‘", "’", "’’", "‚", "‚‚", "‛", "‛‛")
	special := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(`_./:=\-`, r)
	}
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = cmp.Or(word, "''")
		if strings.ContainsFunc(word, special) {
			quoted[i] = "'" + escape.Replace(word) + "'"
		}
	}
	return strings.Join(quoted, " ")
}
