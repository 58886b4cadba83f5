// Package web is what the HTML pages share: a style sheet with a light and a dark theme, the
// beginning of their scripts, and the hashes by which a Content-Security-Policy allows these.
package web

import (
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"path"
	"strings"
)

//go:embed assets
var assets embed.FS

var (
	// Style has the colours, the fonts, the bar at the top, controls and dialogs.
	Style = Concat(assets, "assets", "base.css")

	// Script has functions for the DOM, and works the button with the ID theme.
	Script = Concat(assets, "assets", "dom.js", "theme.js")
)

// Concat returns the text of embedded files in a directory. It panics if one is missing.
func Concat(files embed.FS, dir string, names ...string) string {
	var all strings.Builder
	for _, name := range names {
		text, err := files.ReadFile(path.Join(dir, name))
		if err != nil {
			panic(err)
		}
		all.Write(text)
	}
	return all.String()
}

// Hash returns the source expression with which a policy allows a script or a style sheet.
func Hash[T ~string](text T) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
