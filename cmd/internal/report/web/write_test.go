package web

import (
	"html/template"
	"strings"
	"testing"
)

func TestWriteHidesAllButCode(t *testing.T) {
	const text = `<style>a{}</style>{{.}}<script type="application/json">{{.}}</script><script type="module">a</script>{{.}}`
	const want = `<style>a{}</style>A<script type="application/json">"A"</script><script type="module">a</script>A`
	var b strings.Builder
	hide := strings.NewReplacer("application", "application", "a", "A").Replace
	if err := Write(&b, template.Must(template.New("page.html").Parse(text)), "a", hide); err != nil || b.String() != want {
		t.Errorf("got %s and %v, want %s", &b, err, want)
	}
}
