package revision

import (
	"context"
	"net/url"
	"regexp"
	"strings"
)

// A Checkout is where a directory is under version control.
type Checkout struct {
	Commit string
	Dir    string // relative to the top of the work tree, with slashes; "" for that
	Dirty  bool   // the directory has files that differ from the commit, or are not in it
	Remote string // the URL, without credentials, of a remote that is known to have the commit, or ""
}

// Describe returns the checkout of a directory, or nil if git knows of no commit there. Untracked
// files with one of the ignored names do not make it dirty, at any depth.
func Describe(ctx context.Context, dir string, ignored ...string) (*Checkout, error) {
	out, err := git(ctx, dir, "rev-parse", "HEAD", "--show-prefix")
	if err != nil { // also if git is not installed
		return nil, ctx.Err()
	}
	commit, prefix, _ := strings.Cut(strings.TrimSuffix(out, "\n"), "\n")
	c := &Checkout{Commit: commit, Dir: strings.TrimSuffix(prefix, "/")}
	if tracked, err := git(ctx, dir, "ls-tree", "--name-only", "HEAD"); tracked == "" { // git ignores the directory
		return nil, err
	}
	changed, err := git(ctx, dir, "--no-optional-locks", "status", "--porcelain", "--untracked-files=no", "--", ".")
	if err != nil {
		return nil, err
	}
	others := []string{"ls-files", "--others", "--exclude-standard"}
	for _, name := range ignored {
		others = append(others, "--exclude=**/"+name)
	}
	if out, err = git(ctx, dir, others...); err != nil {
		return nil, err
	}
	c.Dirty = changed+out != ""
	c.Remote, err = remoteWith(ctx, dir, commit)
	return c, err
}

// remoteWith returns the URL of the first remote on the network of which a branch has a commit.
func remoteWith(ctx context.Context, dir, commit string) (string, error) {
	remotes, err := git(ctx, dir, "remote")
	if err != nil {
		return "", err
	}
	for name := range strings.FieldsSeq(remotes) {
		branch, err := git(ctx, dir, "for-each-ref", "--count=1", "--contains", commit, "refs/remotes/"+name+"/")
		if err != nil {
			return "", err
		}
		if branch == "" {
			continue
		}
		address, err := git(ctx, dir, "remote", "get-url", "--", name)
		address = publicURL(strings.TrimSpace(address))
		if address != "" || err != nil {
			return address, err
		}
	}
	return "", nil
}

// scpLike matches the form user@host:path of an address for ssh.
var scpLike = regexp.MustCompile(`^[\w.-]+@([\w-]+\.[\w.-]+):([^/].*)$`)

// publicURL returns the address of a remote as others can clone it, or "" if it is a local path.
func publicURL(address string) string {
	u, err := url.Parse(scpLike.ReplaceAllString(address, "ssh://$1/$2"))
	if err != nil || u.Host == "" || u.Scheme == "file" {
		return ""
	}
	if u.Scheme == "ssh" { // which would need an account
		u.Scheme, u.Host = "https", u.Hostname()
	}
	return (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}).String()
}
