// Package web is what the HTML pages share: a style sheet with a light and a dark theme, the
// beginning of their scripts, and the hashes by which a Content-Security-Policy allows these.
package web

import (
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"html/template"
	"io"
	"path"
	"regexp"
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

// code matches the scripts and the style sheet of a page, but no data. The page's policy has their hashes.
var code = regexp.MustCompile(`(?s)<script(?: type="module")?>.*?</script>|<style>.*?</style>`)

// Write writes the template page.html. All but its code passes through hide, since pages are published.
func Write(w io.Writer, t *template.Template, data any, hide func(string) string) error {
	var page, public strings.Builder
	if err := t.ExecuteTemplate(&page, "page.html", data); err != nil {
		return err
	}
	text, done := page.String(), 0
	for _, span := range code.FindAllStringIndex(text, -1) {
		public.WriteString(hide(text[done:span[0]]) + text[span[0]:span[1]])
		done = span[1]
	}
	_, err := io.WriteString(w, public.String()+hide(text[done:]))
	return err
}
