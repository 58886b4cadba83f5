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

	"github.com/ijongo/ijongo/simulator"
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
	defer func(goos string) { hostOS = goos }(hostOS)
	for _, c := range []struct{ goos, args, want string }{
		{"darwin", "test -ci .", " -v " + root + ":" + root + " -w " + root + "/a golang:1.26 sh -c '"},
		{"darwin", "overlay", `"$@"' ijongo overlay` + "\n"},
		{"darwin", "init ./server", `"$@"' ijongo init ./server` + "\n"},
		{"windows", "fuzz .", " -v " + root + ":/src -w /src/a golang:1.26 "},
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
		"lib/near":               {Mode: fs.ModeSymlink, Data: []byte("../far")},
		"far":                    {Mode: fs.ModeSymlink, Data: []byte("out")},
	}); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOWORK", "off")
	t.Setenv("GOMODCACHE", filepath.Join(root, "missing"))
	defer func(goos, arch string) { hostOS, hostArch = goos, arch }(hostOS, hostArch)
	for _, c := range []struct{ dir, args, arch, want string }{
		{"repo/kv/harness", "fuzz .", "amd64", "/lib /repo"},
		{"repo/kv", "test ./...", "arm64", "/lib /repo"},
		{"repo/kv", "fuzz harness", "amd64", "/lib /repo"},
		{"repo/kv", "init . -data /tmp -root /", "amd64", "/repo"},
		{"lib", "init -o=../work/new .", "amd64", "/lib /work"},
		{"work", "overlay", "amd64", "/lib /work"},
		{"lib", "replay ROOT/a=b/lost.scenario", "amd64", "/a=b /lib"},
		{"lib", "fuzz -dir ROOT/out/new/campaign", "amd64", "/lib /out"},
		{"lib", "explain -html=ROOT/out/new.html", "amd64", "/lib /out"},
		{"lib", "status file://ROOT/out/store#name", "amd64", "/lib /out"},
		{"lib", "fuzz -dir near/new", "amd64", "/far /lib /out"},
		{"lib", "init -file conf=ROOT/out/kept .", "amd64", "/lib /out"},
		{"lib", "init -o ROOT/out/new . -data ROOT/a=b", "amd64", "/lib /out"},
		{"lib", "init -env DATA=ROOT/out .", "amd64", "/lib"},
		{"lib", "explain -html /dev/stdout -run /usr -dir /missing/x -dict /etc/passwd", "amd64", "/etc/passwd /lib"},
	} {
		t.Chdir(filepath.Join(root, c.dir))
		hostOS, hostArch = "darwin", c.arch
		e, _ := errors.AsType[*containerError](withContainer(t.Context(), simulator.ErrPlatform, strings.Fields(strings.ReplaceAll(c.args, "ROOT", root))))
		var mounts []string
		for _, m := range regexp.MustCompile(` -v (/\S*):`).FindAllStringSubmatch(e.command, -1) {
			mounts = append(mounts, strings.TrimPrefix(m[1], root))
		}
		if got := strings.Join(mounts, " "); got != c.want || strings.Contains(e.command, "safe.directory") != strings.Contains(got, "/repo") {
			t.Errorf("%s in %s: %s\nwant the mounts %s, and safe.directory for a repository", c.args, c.dir, e.command, c.want)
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
	for name, value := range map[string]string{"GOENV": written, "GOPRIVATE": "", "GOMODCACHE": dir, "GOFLAGS": "-mod=vendor", "GOPROXY": "off"} {
		t.Setenv(name, value)
	}
	defer func(goos string) { hostOS = goos }(hostOS)
	hostOS = "darwin"
	e, _ := errors.AsType[*containerError](withContainer(t.Context(), simulator.ErrPlatform, []string{"fuzz", "-ui", "."}))
	for _, want := range []string{" -it ", " -e 'GOPRIVATE=*.corp.example' ", "GOPROXY=off", "GOFLAGS=-mod=vendor", " -e GOMODCACHE=" + dir + " ", " -v " + dir + ":" + dir + " ", "(unset GOFLAGS; "} {
		if !strings.Contains(e.command, want) {
			t.Errorf("want %q in %s", want, e.command)
		}
	}
}

func TestContainerCredentials(t *testing.T) {
	home := t.TempDir()
	if err := os.CopyFS(home, fstest.MapFS{".aws/config": {}, "keys/token": {}, "kv/go.mod": {}}); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(home, "kv"))
	t.Setenv("HOME", home)
	defer func(env []string) { firstEnviron = env }(firstEnviron)
	firstEnviron = []string{"AWS_SECRET_ACCESS_KEY=hidden", "AWS_WEB_IDENTITY_TOKEN_FILE=" + home + "/keys/token", "IJONGO_JOB=7"}
	defer func(goos string) { hostOS = goos }(hostOS)
	hostOS = "darwin"
	for arg, want := range map[string]bool{"s3://bucket/kv": true, "-store=s3://bucket/kv": true, ".": false} {
		e, _ := errors.AsType[*containerError](withContainer(t.Context(), simulator.ErrPlatform, []string{"fuzz", arg}))
		if !strings.Contains(e.command, " -e IJONGO_JOB ") {
			t.Errorf("want IJONGO_JOB in %s", e.command)
		}
		for _, part := range []string{" -e AWS_SECRET_ACCESS_KEY ", " -v " + home + "/.aws:/go/.aws ", " -v " + home + "/keys:"} {
			if strings.Contains(e.command, part) != want || strings.Contains(e.command, "hidden") {
				t.Errorf("%s\nwant no secret, and %q: %v", e.command, part, want)
			}
		}
	}
}

func TestContainerGo(t *testing.T) {
	for lines, want := range map[string]string{
		"go 1.21": "1.26", "go 1.26.5": "1.26.5", "go 1.27.0": "1.27", "go 1.21\ntoolchain go1.27.1": "1.27.1",
	} {
		root := t.TempDir()
		if err := os.CopyFS(root, fstest.MapFS{
			"kv/go.mod":      {Data: []byte("module kv\n" + lines + "\n")},
			"harness/go.mod": {Data: []byte("module h\ngo 1.26.0\nreplace kv => ../kv\n")},
		}); err != nil {
			t.Fatal(err)
		}
		mounts, _ := containerMounts(t.Context(), filepath.Join(root, "harness"), nil)
		if got := containerGo(mounts); got != want {
			t.Errorf("%q: got %s, want %s", lines, got, want)
		}
	}
}
