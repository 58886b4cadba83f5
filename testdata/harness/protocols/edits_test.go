package protocols

import (
	"os"
	"strings"
)

// isEdited reports whether a script has made an edit, such as a fix, by naming it in $EDITS. That needs no new build.
// A setting cannot stand for a fix, and neither can os.Getenv, because a saved scenario restores both.
func isEdited(name string) bool { return strings.Contains(os.ExpandEnv("$EDITS"), name) }
