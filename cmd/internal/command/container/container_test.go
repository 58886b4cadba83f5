package container

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var hash = regexp.MustCompile(`[0-9a-f]{8}`)

func TestCommand(t *testing.T) {
	const (
		shm     = "/dev/shm:exec,size=2g"
		docker  = "docker run --rm --init --tmpfs " + shm + " -e TMPDIR=/var/tmp -e HOME=/go "
		asUser  = ` sh -c 'chown 501 / && chmod 555 / && exec setpriv --reuid=501 --regid=20 --clear-groups sh -c "$@"' sh `
		install = " golang:1.27 sh -c 'export GOBIN=/go/bin/HASH; PATH=$GOBIN:$PATH; ijongo version >/dev/null 2>&1 || " +
			"{ go install github.com/ijongo/ijongo/cmd/ijongo@v0.3.0 & wait $!; } && exec ijongo "
	)
	for _, c := range []struct {
		goos, root, dir string
		args            []string
		want            string
	}{
		{"darwin", "/Users/ann/kv", "/Users/ann/kv/raft", []string{"fuzz", "-run", "^FuzzA$", "."},
			`/Users/ann/kv:/Users/ann/kv -w /Users/ann/kv/raft` + install + `"$@"' ijongo fuzz -run '^FuzzA$' .`},
		{"darwin", "/my kv", "/my kv", []string{"test", `.\x`},
			`'/my kv:/my kv' -w '/my kv'` + install + `"$@"' ijongo test '.\x'`},
		{"windows", `C:\Users\ann\kv`, `C:\Users\ann\kv\raft`, []string{"fuzz", "-known", `a\.b$`, `-dir=c:\users\ann\kv\out`, `.\store\...`},
			`C:\Users\ann\kv:/src -w /src/raft` + install + `fuzz -known ''a\.b$'' -dir=/src/out ./store/...'`},
		{"windows", `C:\Ann’s kv`, `C:\Ann’s kv`, []string{"replay", `testdata\a.scenario`, `C:\Ann’s kv2`},
			`'C:\Ann’’s kv:/src' -w /src` + install + `replay testdata/a.scenario ''C:\Ann’’s kv2'''`},
		{"windows", `D:\`, `D:\`, []string{"test"}, `D:\:/src -w /src` + install + `test'`},
	} {
		exists := func(name string) bool { return strings.HasPrefix(name, "testdata") }
		in := Invocation{
			GOOS: c.goos, UID: 501, GID: 20, Mounts: []string{c.root}, Dir: c.dir, Args: c.args, Exists: exists,
			Install: "go install github.com/ijongo/ijongo/cmd/ijongo@v0.3.0", Go: "1.27",
		}
		want := docker + "-v ijongo-501:/go -v " + strings.Replace(c.want, " sh -c ", asUser, 1)
		if c.goos == "windows" { // in PowerShell a comma makes an array
			in.UID = -1
			want = strings.Replace(docker, shm, "'"+shm+"'", 1) + "-v ijongo:/go -v " + c.want
		}
		if got := hash.ReplaceAllString(in.Command(), "HASH"); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestEachVersionIsInstalled(t *testing.T) {
	seen := map[string]bool{}
	for _, in := range []Invocation{{Install: "v1", Go: "1.26"}, {Install: "v2", Go: "1.26"}, {Install: "v1", Go: "1.27"}} {
		dir := hash.FindString(in.Command())
		if seen[dir] {
			t.Errorf("%s with Go %s would use the command of another version", in.Install, in.Go)
		}
		seen[dir] = true
	}
}

func TestSeveralMounts(t *testing.T) {
	for _, c := range []struct {
		goos   string
		mounts []string // the first is the working directory
		want   string
	}{
		{"darwin", []string{"/src/kv/harness", "/src/kv", "/src/kv-lib", "/src/kv"}, "-v /src/kv:/src/kv -v /src/kv-lib:/src/kv-lib -w /src/kv/harness "},
		{"darwin", []string{"/kv", `/x:"y",z`}, `-v /kv:/kv --mount 'type=bind,"source=/x:""y"",z","target=/x:""y"",z"' -w /kv `},
		{"windows", []string{`C:\kv\harness`, `C:\kv`}, `-v C:\kv:/src -w /src/harness `},
		{"windows", []string{`C:\a\harness`, `C:\a\kv`}, `-v C:\a\harness:/src/harness -v C:\a\kv:/src/kv -w /src/harness `},
		{"windows", []string{`C:\kv`, `D:\lib`}, `-v C:\kv:/src/C/kv -v D:\lib:/src/D/lib -w /src/C/kv `},
	} {
		if got := (Invocation{GOOS: c.goos, Mounts: c.mounts, Dir: c.mounts[0]}).Command(); !strings.Contains(got, ":/go "+c.want) {
			t.Errorf("got %s\nwant in it %s", got, c.want)
		}
	}
}

// TestArgumentsArrive runs the line in a shell, with scripts in place of the programs that it names.
func TestArgumentsArrive(t *testing.T) {
	dir := t.TempDir()
	for name, script := range map[string]string{
		"docker":  `while [ "$1" != golang:1.27 ]; do shift; done; shift; exec "$@"`,
		"chown":   "",
		"chmod":   "",
		"setpriv": `shift 3; exec "$@"`,
		"go":      "",
		"ijongo":  `printf '[%s]' "$@"; exit 7`,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("/bin/sh", filepath.Join(dir, "sh")); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir) // the real chown and chmod must be out of reach
	args := []string{"fuzz", "", "a b", `it's "so"`, "$(echo x)", "*", "a\nb", "\x1b"}
	cmd := exec.Command("sh", "-c", Invocation{GOOS: "darwin", UID: 501, Mounts: []string{dir}, Git: true, Dir: dir, Install: "go install", Go: "1.27", Args: args}.Command())
	out, err := cmd.CombinedOutput()
	if want := "[" + strings.Join(args, "][") + "]"; string(out) != want || cmd.ProcessState.ExitCode() != 7 {
		t.Errorf("got %q and %v, want %q and exit status 7", out, err, want)
	}
}

func TestSecretsAreNotPrinted(t *testing.T) {
	for _, goos := range []string{"darwin", "windows"} {
		for _, proxy := range []string{"https://ann:secret@p.example", "off|secret@p.example", "https://p.example/secret/go,direct", "https://p.example?key=secret"} {
			got := Invocation{GOOS: goos, Settings: map[string]string{"GOPROXY": proxy, "GOAUTH": "echo secret"}, Exists: func(string) bool { return false }}.Command()
			if strings.Contains(got, "secret") || !strings.Contains(got, ` -e "GOPROXY=$(go env GOPROXY)" `) {
				t.Errorf("%s on %s: %s", proxy, goos, got)
			}
		}
	}
}
