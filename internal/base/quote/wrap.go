package quote

import (
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// keptHyphen takes the place of a hyphen, after which package ansi would break the name of a flag.
const keptHyphen = "\ue000"

// Wrap breaks a text into lines of some columns, at spaces. A word that is longer has a line of its own.
func Wrap(text string, columns int) []string {
	text = ansi.Wordwrap(strings.ReplaceAll(text, "-", keptHyphen), columns, "")
	return strings.Split(strings.ReplaceAll(text, keptHyphen, "-"), "\n")
}
