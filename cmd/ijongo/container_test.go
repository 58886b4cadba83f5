package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/ijongo/ijongo/cmd/internal/command/container"
	"github.com/ijongo/ijongo/internal/simulator"
)

// TestContainerCommand pretends that this is another system, for the command and for the go command.
func TestContainerCommand(t *testing.T) {
	root := t.TempDir()
	if err := os.CopyFS(root, fstest.MapFS{
		"go.mod":           {Data: []byte("module m\n\ngo 1.26\n")},
		"a/a_test.go":      {Data: []byte("package a\n")},
		"a/server/main.go": {Data: []byte("package main\n")},
	}); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(root, "a"))
	t.Setenv("GOMODCACHE", filepath.Join(root, "missing"))
	t.Setenv("GOWORK", "off")
	t.Setenv("GOTOOLCHAIN", "local")
	defer func(goos string) { hostOS = goos }(hostOS)
	for _, c := range []struct{ goos, args, want string }{
		{"darwin", "test -ci .", " -v " + root + ":" + root + " -w " + root + "/a golang:1.27 sh -c '"},
		{"darwin", "overlay", `"$@"' ijongo overlay` + "\n"},
		{"darwin", "init ./server", `"$@"' ijongo init ./server` + "\n"},
		{"windows", "fuzz .", " -v " + root + ":/src -w /src/a golang:1.27 "},
	} {
		hostOS = c.goos
		t.Setenv("GOOS", c.goos)
		var out strings.Builder
		if code := run(t.Context(), strings.Fields(c.args), &out, &out); code != 2 || !strings.Contains(out.String(), c.want) {
			t.Errorf("%s on %s: exit code %d, want 2 and %q in\n%s", c.args, c.goos, code, c.want, &out)
		}
	}
}

// TestContainerMounts has the layout that ijongo init writes, with a library beside the repository.
func TestContainerMounts(t *testing.T) {
	root := t.TempDir()
	harness := "module h\nrequire github.com/ijongo/ijongo/runtime v0.0.0\nreplace kv => ..\nreplace lib => ../../../lib\n"
	if err := os.CopyFS(root, fstest.MapFS{
		"repo/.git/HEAD":         {},
		"repo/kv/go.mod":         {Data: []byte("module kv\n")},
		"repo/kv/harness/go.mod": {Data: []byte(harness)},
		"lib/go.mod":             {Data: []byte("module lib\n")},
		"work/go.work":           {Data: []byte("use ../lib\n")},
		"a=b/lost.scenario":      {},
		"out/kept":               {},
		"out/c/campaign.json":    {},
		"out/c/failures/f/input": {},
		"home/.git/HEAD":         {},
		"home/kv/go.mod":         {},
		"lib/near":               {Mode: fs.ModeSymlink, Data: []byte("../far")},
		"far":                    {Mode: fs.ModeSymlink, Data: []byte("out")},
	}); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOWORK", "")
	t.Setenv("HOME", filepath.Join(root, "home"))
	t.Setenv("GOPROXY", "off")
	t.Setenv("GOMODCACHE", filepath.Join(root, "missing"))
	defer func(goos, arch string) { hostOS, hostArch = goos, arch }(hostOS, hostArch)
	for _, c := range []struct{ dir, args, arch, want string }{
		{"repo/kv/harness", "fuzz .", "amd64", "/lib:ro /repo:ro /repo/kv/harness"},
		{"repo/kv", "test ./...", "arm64", "/lib:ro /repo:ro /repo/kv"},
		{"repo/kv", "fuzz harness", "amd64", "/lib:ro /repo:ro /repo/kv"},
		{"repo/kv", "init . -data /tmp -root / -o /data", "amd64", "/repo:ro /repo/kv"},
		{"repo/kv", "init -workflow .", "amd64", "mkdir /repo:ro /repo/.github/workflows /repo/kv"},
		{"lib", "init -o=../work/new .", "amd64", "mkdir /lib /work/new"},
		{"work", "overlay", "amd64", "/lib:ro /work"},
		{"lib", "replay ROOT/a=b/lost.scenario", "amd64", "/a=b/lost.scenario:ro /lib"},
		{"lib", "minimize ROOT/out/kept", "amd64", "touch /lib /out/kept:ro /out/kept.min"},
		{"lib", "replay ROOT/out/c/failures/f/input", "amd64", "/lib /out/c"},
		{"lib", "fuzz -dict ROOT/repo/kv/go.mod@2 -markdown .", "amd64", "/lib /repo/kv/go.mod:ro"},
		{"lib", "fuzz -dir ROOT/out/new/campaign", "amd64", "mkdir /lib /out/new/campaign"},
		{"lib", "explain -html=ROOT/out/new.html -markdown new.md", "amd64", "touch /lib /out/new.html"},
		{"lib", "status file://ROOT/out#name", "amd64", "/lib /out:ro"},
		{"lib", "fuzz -dir near/new", "amd64", "mkdir /far/new /lib /out/new"},
		{"lib", "init -file conf=ROOT/out/kept .", "amd64", "/lib /out/kept:ro"},
		{"lib", "init -env DATA=ROOT/out .", "amd64", "/lib"},
		{"lib", "explain -html /dev/stdout -run /usr -dict /etc/passwd", "amd64", "/etc/passwd:ro /lib"},
		{"home", "fuzz ./kv", "amd64", "/home/kv"},
		{"home/kv", "bundle -o ../bundle .", "amd64", "/home/kv"},
	} {
		t.Chdir(filepath.Join(root, c.dir))
		hostOS, hostArch = "darwin", c.arch
		e, _ := errors.AsType[*containerError](withContainer(t.Context(), simulator.ErrPlatform, strings.Fields(strings.ReplaceAll(c.args, "ROOT", root))))
		mounts := regexp.MustCompile(`^(mkdir|touch)`).FindAllString(e.command, 1)
		for _, m := range regexp.MustCompile(` -v (/[^ :]*):[^ :]*(:ro)?`).FindAllStringSubmatch(e.command, -1) {
			mounts = append(mounts, strings.TrimPrefix(m[1], root)+m[2])
		}
		if got := strings.Join(mounts, " "); got != c.want || strings.Contains(e.command, "safe.directory") != strings.Contains(got, "/repo:") {
			t.Errorf("%s in %s: %s\nwant the mounts %s, and safe.directory for a repository", c.args, c.dir, e.command, c.want)
		}
		if strings.Contains(e.hint(), "cannot keep results") != strings.HasPrefix(c.dir, "home") {
			t.Errorf("in %s: %s", c.dir, e.hint())
		}
		if strings.Contains(e.hint(), "C code is not simulated") != (c.arch == "arm64") {
			t.Errorf("on %s: %s", c.arch, e.hint())
		}
	}
}

func TestContainerSettings(t *testing.T) {
	dir := t.TempDir()
	written := filepath.Join(dir, "env") // as by go env -w
	if err := os.WriteFile(written, []byte("GOPRIVATE=*.corp.example\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	for name, value := range map[string]string{"GOENV": written, "GOPRIVATE": "", "GOMODCACHE": dir, "GOFLAGS": "-mod=vendor", "GOPROXY": "off", "GOWORK": "off"} {
		t.Setenv(name, value)
	}
	defer func(goos string) { hostOS = goos }(hostOS)
	hostOS = "darwin"
	e, _ := errors.AsType[*containerError](withContainer(t.Context(), simulator.ErrPlatform, []string{"fuzz", "-ui", "."}))
	for _, want := range []string{" -it ", " -e 'GOPRIVATE=*.corp.example' ", "GOPROXY=off", " -e GOWORK=off ", "GOFLAGS=-mod=vendor", " -e GOMODCACHE=" + dir + " ", " -v " + dir + ":" + dir + " ", "(unset GOFLAGS; "} {
		if !strings.Contains(e.command, want) {
			t.Errorf("want %q in %s", want, e.command)
		}
	}
}

func TestContainerCredentials(t *testing.T) {
	home := t.TempDir()
	if err := os.CopyFS(home, fstest.MapFS{
		".aws/config": {}, "keys/token": {}, "kv/go.mod": {},
		"kv/store/a.go": {Data: []byte(`package a; var _ = os.Getenv("KV_PASSWORD") + os.Getenv("PATH")`)},
	}); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(home, "kv"))
	t.Setenv("HOME", home)
	defer func(env []string) { firstEnviron = env }(firstEnviron)
	firstEnviron = []string{"AWS_SECRET_ACCESS_KEY=hidden", "AWS_WEB_IDENTITY_TOKEN_FILE=" + home + "/keys/token", "IJONGO_JOB=7", "KV_PASSWORD=hidden", "PATH=/bin", "OTHER=1"}
	defer func(goos string) { hostOS = goos }(hostOS)
	hostOS = "darwin"
	for arg, want := range map[string]bool{"s3://bucket/kv": true, "-store=s3://bucket/kv": true, ".": false} {
		e, _ := errors.AsType[*containerError](withContainer(t.Context(), simulator.ErrPlatform, []string{"fuzz", arg}))
		if !strings.Contains(e.command, " -e IJONGO_JOB -e KV_PASSWORD --tmpfs ") {
			t.Errorf("want only IJONGO_JOB and KV_PASSWORD in %s", e.command)
		}
		for _, part := range []string{" -e AWS_SECRET_ACCESS_KEY ", " -v " + home + "/.aws:/go/.aws:ro ", "/keys/token:ro "} {
			if strings.Contains(e.command, part) != want || strings.Contains(e.command, "hidden") {
				t.Errorf("%s\nwant no secret, and %q: %v", e.command, part, want)
			}
		}
	}
}

func TestContainerGo(t *testing.T) {
	for lines, want := range map[string]string{
		"go 1.21": "1.27", "go 1.26.5": "1.27", "go 1.27.5": "1.27.5", "go 1.27.0": "1.27", "go 1.21\ntoolchain go1.27.1": "1.27.1",
	} {
		root := t.TempDir()
		if err := os.CopyFS(root, fstest.MapFS{
			"kv/go.mod":      {Data: []byte("module kv\n" + lines + "\n")},
			"harness/go.mod": {Data: []byte("module h\ngo 1.26.0\nreplace kv => ../kv\n")},
		}); err != nil {
			t.Fatal(err)
		}
		m := &mounter{Invocation: &container.Invocation{Args: []string{"fuzz"}}}
		m.addModule(t.Context(), filepath.Join(root, "harness"), writable)
		if got := containerGo(m.modules, "go1.27.2"); got != "1.27.2" {
			t.Errorf("%q: got %s in place of GOTOOLCHAIN", lines, got)
		}
		if got := containerGo(m.modules, "auto"); got != want {
			t.Errorf("%q: got %s, want %s", lines, got, want)
		}
	}
}
