// Package container writes the command that runs ijongo in a Linux container, for a host that
// has no simulator.
package container

import (
	"cmp"
	"path"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/internal/quote"
)

// An Invocation is a command of ijongo on a host.
type Invocation struct {
	GOOS    string
	Root    string   // of the workspace or module, which is mounted
	Dir     string   // the working directory, in Root
	Version string   // of ijongo, as go install takes it
	Go      string   // the tag of the golang image, such as 1.27
	Args    []string // after "ijongo"

	Exists func(name string) bool // reports whether there is such a file
}

// Command returns a line for a POSIX shell, or on Windows for PowerShell.
func (in Invocation) Command() string {
	install := "go install github.com/ijongo/ijongo/cmd/ijongo@" + in.Version + " && exec ijongo "
	if in.GOOS != "windows" {
		// Under the same name, so that the paths in arguments and in the output hold on both sides.
		return quote.Shell(append(append(in.docker(in.Root, in.Dir), install+`"$@"`, "ijongo"), in.Args...)...)
	}
	args := make([]string, len(in.Args))
	for i, arg := range in.Args {
		args[i] = in.translate(arg)
	}
	// Windows PowerShell drops double quotes from arguments, so these are part of the script.
	return powerShell(append(in.docker(mountPoint, in.translate(in.Dir)), install+quote.Shell(args...)))
}

// docker returns the words before the script. Two volumes keep the caches of Go.
func (in Invocation) docker(root, dir string) []string {
	return []string{
		"docker", "run", "--rm", "--init", "--shm-size=2g", "-v", "ijongo-go:/go", "-v", "ijongo-cache:/root/.cache",
		"-v", in.Root + ":" + root, "-w", dir, "golang:" + in.Go, "sh", "-c",
	}
}

// mountPoint is where a directory of Windows is in the container.
const mountPoint = "/src"

// translate returns an argument as Linux needs it, if it or the value of its flag is a path.
// Other backslashes stay: they may be those of a regular expression.
func (in Invocation) translate(arg string) string {
	if flag, value, ok := strings.Cut(arg, "="); ok && strings.HasPrefix(flag, "-") {
		return flag + "=" + in.translate(value)
	}
	slashed, root := strings.ReplaceAll(arg, `\`, "/"), strings.TrimSuffix(strings.ReplaceAll(in.Root, `\`, "/"), "/")
	switch {
	case len(slashed) >= len(root) && strings.EqualFold((slashed + "/")[:len(root)+1], root+"/"):
		return path.Join(mountPoint, slashed[len(root):])
	case strings.HasPrefix(arg, `.\`), strings.HasPrefix(arg, `..\`), in.Exists(arg):
		return slashed
	}
	return arg
}

// powerShell is [quote.Shell] for PowerShell, to which typographic quotes are quotes too.
func powerShell(words []string) string {
	escape := strings.NewReplacer("'", "''", "‘", "‘‘", "’", "’’", "‚", "‚‚", "‛", "‛‛")
	special := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(`_./:=\-`, r)
	}
	quoted := make([]string, len(words))
	for i, word := range words {
		if quoted[i] = cmp.Or(word, "''"); strings.ContainsFunc(word, special) {
			quoted[i] = "'" + escape.Replace(word) + "'"
		}
	}
	return strings.Join(quoted, " ")
}
