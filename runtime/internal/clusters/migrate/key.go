//go:build go1.27

package migrate

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// FormerKey returns what a stored failure of a cluster may have in its key in place of the gist of a log line. There,
// every occurrence of a name stands for the machine, except in "is a" and "not a".
func FormerKey(gist string, names spec.Roster) string {
	return logline.ReplaceNames(gist, names, func(before, name, after string) bool {
		return name != "a" || !strings.HasPrefix(after, " ") || !beforeArticle.MatchString(before)
	})
}

var beforeArticle = regexp.MustCompile(`\b(not|is) $`)
