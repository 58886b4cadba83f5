//go:build docker

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ijongo/ijongo/internal/simulator"
)

var wholePages = flag.Bool("whole", false, "follow the pages to their ends in Docker")

// ./test.sh docker makes an image and a volume, names them in these variables, and removes them.
const envImage, envVolume = "TEST_IMAGE", "TEST_VOLUME"

// TestDocker runs the scripts of testdata/docker. In them, ijongo is the line that the command prints on macOS.
func TestDocker(t *testing.T) {
	if os.Getenv(envImage) == "" || os.Getenv(envVolume) == "" {
		t.Fatal("no image or no volume (run ./test.sh docker)")
	}
	work, err := os.MkdirTemp("", "ijongo-docker-") // only its owner can enter the parent of t.TempDir
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if out, err := exec.Command("sh", "-c", `chmod -R u+w "$0" && rm -r "$0"`, work).CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	})
	if err := os.Chmod(work, 0o755); err != nil {
		t.Fatal(err)
	}
	params := testscript.Params{
		WorkdirRoot:         work,
		RequireExplicitExec: true,
		Setup:               func(env *testscript.Env) error { return dockerEnvironment(env, work) },
		Cmds:                map[string]func(*testscript.TestScript, bool, []string){"exits": exits, "release": release, "follow": followUntil},
	}
	for _, group := range []string{"install", "use"} {
		params.Dir = "../../testdata/docker/" + group
		if !t.Run(group, func(t *testing.T) { testscript.Run(t, params) }) {
			return
		}
	}
}

// dockerEnvironment gives a script an empty module cache. Modules come from the proxy that the first script fills.
func dockerEnvironment(env *testscript.Env, work string) error {
	if err := trimmedEnvironment(env); err != nil {
		return err
	}
	for _, name := range []string{envImage, envVolume, "DOCKER_HOST"} {
		env.Setenv(name, os.Getenv(name))
	}
	env.Setenv("HOST_PROXY", env.Getenv("GOPROXY"))
	env.Setenv("HOST_MODULES", env.Getenv("GOMODCACHE"))
	env.Setenv("HOST_CACHE", env.Getenv("GOCACHE"))
	env.Setenv("GOCACHE", filepath.Join(env.WorkDir, "cache"))
	env.Setenv("RELEASE", filepath.Join(work, "proxy"))
	env.Setenv("GOPROXY", "file://"+env.Getenv("RELEASE"))
	env.Setenv("GOSUMDB", "off")
	env.Setenv("GOMODCACHE", filepath.Join(env.WorkDir, "modules"))
	uid, gid := ordinaryUser()
	env.Setenv("OWNER", fmt.Sprint(uid, ":", gid))
	env.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	env.Setenv("GIT_CONFIG_GLOBAL", filepath.Join(env.WorkDir, "gitconfig"))
	const config = "[user]\nname = test\nemail = test@example.com\n[safe]\ndirectory = *\n"
	return errors.Join(os.Mkdir(env.Getenv("GOMODCACHE"), 0o777), os.WriteFile(env.Getenv("GIT_CONFIG_GLOBAL"), []byte(config), 0o666))
}

// followUntil does what a page says before a heading: follow PAGE HEADING.
func followUntil(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: follow PAGE HEADING")
	}
	page := ts.ReadFile(args[0])
	part, _, found := strings.Cut(page, "\n## "+args[1])
	if !found {
		ts.Fatalf("%s has no heading %q", args[0], args[1])
	}
	if *wholePages {
		part = page
	}
	name := filepath.Join(ts.Getenv("WORK"), "page.md")
	ts.Check(os.WriteFile(name, []byte(part), 0o666))
	walk{commands: 7, matches: resembles}.follow(ts, false, []string{name})
}

// ordinaryUser returns the user of the test, or in place of root one whom the image does not know.
func ordinaryUser() (uid, gid int) {
	if os.Getuid() == 0 {
		return 50123, 50124
	}
	return os.Getuid(), os.Getgid()
}

// This comes before TestMain, which would run the command itself.
func init() {
	if filepath.Base(os.Args[0]) != "ijongo" || os.Getenv(envImage) == "" {
		return
	}
	code, err := pasteLine(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "test:", err)
		code = 99
	}
	os.Exit(code)
}

// pasteLine runs the line that ijongo prints for a command, as an ordinary user, and returns its exit code.
// It returns an error if a file of the script then belongs to someone else.
func pasteLine(args []string) (code int, err error) {
	if err := leaveRoot(); err != nil {
		return 0, err
	}
	hostOS = "darwin"
	printed, _ := errors.AsType[*containerError](withContainer(context.Background(), simulator.ErrPlatform, args))
	if printed == nil || printed.error != simulator.ErrPlatform {
		return 0, fmt.Errorf("no line, or another error beside it: %v", printed)
	}
	line := printed.command
	// The test has its own image, volume and release. The volume has links into the host's build cache.
	additions := ` --network none --label "$TEST_VOLUME" -v "$HOST_CACHE:/seeds:ro" $DOCKER_FLAGS `
	edits := map[string]string{
		` golang:[\w.]+ `: additions + `"$TEST_IMAGE" `,
		` ijongo-\d+:`:    ` "$TEST_VOLUME":`,
		regexp.QuoteMeta(installationOf(buildInfo()).script): "go install " + commandModule + "/cmd/ijongo@v0.1.0",
	}
	// Docker keeps no order between the two streams, so a command that joins them must do so in the container.
	stdout, outErr := os.Stdout.Stat()
	stderr, errErr := os.Stderr.Stat()
	if err := errors.Join(outErr, errErr); err != nil {
		return 0, err
	}
	if os.SameFile(stdout, stderr) {
		edits[` exec ijongo `] = " exec 2>&1 ijongo "
	}
	for pattern, own := range edits {
		re := regexp.MustCompile(pattern)
		if !re.MatchString(line) {
			return 0, fmt.Errorf("no %q in %s", pattern, line)
		}
		line = re.ReplaceAllLiteralString(line, own)
	}

	cmd := exec.Command("sh", "-c", strings.Replace(line, "docker run", "exec docker run", 1)) // the line may first make its outputs
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	go func() {
		if err := cmd.Process.Signal(<-interrupts); err != nil {
			fmt.Fprintln(os.Stderr, "test:", err)
		}
	}()
	if err := cmd.Wait(); cmd.ProcessState == nil {
		return 0, err
	}
	return cmd.ProcessState.ExitCode(), filepath.Walk(os.Getenv("WORK"), func(name string, info fs.FileInfo, err error) error {
		if err == nil && int(info.Sys().(*syscall.Stat_t).Uid) != os.Getuid() {
			return fmt.Errorf("%s does not belong to the user", name)
		}
		return err
	})
}

// leaveRoot gives the files of the script to the ordinary user, and becomes that user, in the group that may use Docker.
func leaveRoot() error {
	if os.Getuid() != 0 {
		return nil
	}
	if out, err := exec.Command("chown", "-hR", os.Getenv("OWNER"), os.Getenv("WORK")).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	var groups []int
	if socket, err := os.Stat("/var/run/docker.sock"); err == nil { // otherwise DOCKER_HOST leads to the engine
		groups = append(groups, int(socket.Sys().(*syscall.Stat_t).Gid))
	}
	uid, gid := ordinaryUser()
	return errors.Join(syscall.Setgroups(groups), syscall.Setgid(gid), syscall.Setuid(uid))
}
