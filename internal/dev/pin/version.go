package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"
)

const tagPrefix = runtimeDir + "/"

// committedVersion returns the version of the runtime at HEAD: its latest tag if nothing
// has changed since, or else the pseudo-version of the last change.
func committedVersion() (string, error) {
	tag, err := latestTag()
	if err != nil {
		return "", err
	}
	commits := "HEAD"
	if tag != "" {
		commits = tagPrefix + tag + "..HEAD"
	}
	last, err := git("log", "-1", "--no-show-signature", "--format=%H %ct", commits, "--", runtimeDir, license)
	if err != nil || last == "" {
		return tag, err
	}
	hash, seconds, _ := strings.Cut(last, " ")
	unix, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return "", fmt.Errorf("git log: %w", err)
	}
	return module.PseudoVersion("", tag, time.Unix(unix, 0), hash[:12]), nil
}

// latestTag returns the highest version of the runtime in the history of HEAD, or "".
func latestTag() (string, error) {
	tags, err := git("tag", "--merged", "HEAD", "--list", tagPrefix+"v*")
	latest := ""
	for tag := range strings.FieldsSeq(tags) {
		v := strings.TrimPrefix(tag, tagPrefix)
		if v == semver.Canonical(v) && module.Check(runtimeModule, v) == nil && semver.Compare(v, latest) > 0 {
			latest = v
		}
	}
	return latest, err
}

// checkHistory returns an error if the commit of a pseudo-version is not an ancestor of
// HEAD, as after a rebase. A clone without history cannot tell, and passes.
func checkHistory(version string) error {
	if !module.IsPseudoVersion(version) {
		return nil // clones need not have the tags
	}
	hash, err := module.PseudoVersionRev(version)
	if err != nil {
		return err
	}
	shallow, err := git("rev-parse", "--is-shallow-repository")
	if err != nil || shallow == "true" {
		return err
	}
	commits, err := git("rev-list", "HEAD")
	if err != nil || !strings.Contains(commits, "\n") || strings.Contains("\n"+commits, "\n"+hash) {
		return err
	}
	return fmt.Errorf("go.mod requires the runtime of commit %s, which is not in the history of HEAD (after a rebase, run go run ./internal/dev/pin again)", hash)
}

// git runs a git command and returns its output without the last newline.
func git(args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("git", args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w\n%s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSuffix(string(out), "\n"), nil
}
