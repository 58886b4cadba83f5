package packed

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var stampedVersion = regexp.MustCompile(`, runtime (v\S+),`)

const defaultsFile = "internal/defaults/defaults.go"

// unstamped are the runtimes whose copies do not name their version, the latest first. Each is the first whose
// file has the text. All later copies have a stamp, and the first row is for one that has lost it.
var unstamped = []struct{ file, text, version string }{
	{"internal/common/doc.go", "package common", "v0.0.0-20270103043254-bcbc45f77e27"},
	{defaultsFile, "releaseC14fc5b", "v0.0.0-20270102170742-e9115ecb87db"}, // after c14fc5ba
	{defaultsFile, "releaseBc3f1db", "v0.0.0-20270102023346-c14fc5ba0c5f"},
	{defaultsFile, "release3756d54", "v0.0.0-20261231133548-bc3f1db84fc1"},
	{"internal/harness/outage.go", "package harness", "v0.0.0-20261229212339-3756d54b606f"},
	{"files.go", "package ijon", "v0.0.0-20261226182442-1b1ab7983c0a"},
}

// Version returns the version of the runtime that is packed or copied in root, or "" if there is none.
func Version(root string) (string, error) {
	if err := Unpack(root); err != nil {
		return "", err
	}
	if m := stampedVersion.FindStringSubmatch(readStamp(root)); m != nil {
		return m[1], nil
	}
	for _, r := range unstamped {
		text, err := os.ReadFile(filepath.Join(root, Dir, r.file))
		if err != nil && !os.IsNotExist(err) {
			return "", err
		}
		if strings.Contains(string(text), r.text) {
			return r.version, nil
		}
	}
	return "", nil
}
